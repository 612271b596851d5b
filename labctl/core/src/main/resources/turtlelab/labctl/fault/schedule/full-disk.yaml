about: The leader's disk is full.
at 3s: disk-full leader, for 5s

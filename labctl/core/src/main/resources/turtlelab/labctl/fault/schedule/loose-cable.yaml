about: The leader's links come and go.
at 3s: flap leader, every 3s, for 14s

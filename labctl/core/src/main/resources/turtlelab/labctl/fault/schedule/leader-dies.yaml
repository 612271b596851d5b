about: The leader is killed, and then the next one.
at 3s: kill leader, for 5s
at 12s: kill leader, for 5s

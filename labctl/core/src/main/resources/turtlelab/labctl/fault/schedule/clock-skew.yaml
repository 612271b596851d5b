about: No two wall clocks agree when the leader is lost.
at 2s: clock-strobe leader +1h, every 1s, for 12s
at 3s: clock-offset follower -10m, for 11s
at 7s: isolate leader, for 5s

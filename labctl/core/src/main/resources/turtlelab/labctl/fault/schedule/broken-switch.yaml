about: A follower sees all but the leader, and calls for elections.
at 3s: partition follower | leader, for 12s

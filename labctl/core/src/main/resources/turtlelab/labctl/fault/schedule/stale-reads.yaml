about: Serializable reads at a node that is cut off come from the past.
workload: serializable
at 2s: isolate follower, for 6s

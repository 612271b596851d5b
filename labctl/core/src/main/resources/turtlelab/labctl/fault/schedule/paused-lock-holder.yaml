about: Who stands still with a lock loses it, and does not know.
workload: keys, sleepy-holder
at 7s: isolate follower, for 3s

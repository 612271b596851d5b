about: The faults of a scenario that failed with seed 791597.
clock: real
at 139ms: delay leader 20ms --jitter 5ms, for 761ms # delay turtle1 20ms --jitter 5ms
at 1.079s: isolate app --one-way out, for 340ms
at 1.59s: pause app, for 312ms
at 2.124s: stop app, for 314ms
at 3.061s: kill follower, for 419ms # kill turtle2

about: Slow and lossy links, as between continents, and then a failure.
at 2s: delay all 80ms, jitter 20ms, for 16s
at 4s: loss all 2%, for 14s
at 8s: isolate leader, for 6s

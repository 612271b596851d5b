about: All nodes lose power, and their unsynced writes.
at 4s: power-loss all, for 3s, force

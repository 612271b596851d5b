about: All nodes get SIGKILL; unsynced writes survive.
at 4s: kill all, for 3s, force

about: The followers' disks get slower and slower.
at 3s: disk-slow followers 100ms, for 10s
at 8s: disk-slow followers 1500ms, for 5s

about: The leader is left in a minority; the majority elects another.
at 3s: halves, for 8s

about: The leader can speak, and hears nothing.
at 3s: isolate leader, one-way in, for 8s

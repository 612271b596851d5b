about: The leader stands still, and wakes in the belief that it leads.
at 3s: pause leader, for 8s

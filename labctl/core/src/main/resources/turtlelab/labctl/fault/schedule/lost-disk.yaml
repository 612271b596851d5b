about: A node loses its data, and comes back as a new member.
at 5s: wipe follower, for 4s

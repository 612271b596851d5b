about: One node after the other dies, until nobody can write.
at 3s: kill follower
at 7s: kill followers, force
at 13s: heal

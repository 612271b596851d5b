title: "Half a day: Raft"
begin: "9:00"
items:
  - { lesson: first-cluster, minutes: 15 }
  - { lesson: quorum, minutes: 15 }
  - { lesson: election, minutes: 20 }
  - { lesson: replication, minutes: 20 }
  - break: 15
  - { lesson: election-restriction, minutes: 15 }
  - { lesson: lost-write, minutes: 20 }
  - { lesson: earlier-term, minutes: 20 }
  - { lesson: read-index, minutes: 20 }
  - { lesson: locks, minutes: 20 }
  - { incident: molasses, minutes: 30 }

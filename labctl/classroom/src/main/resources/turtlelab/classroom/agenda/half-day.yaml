title: "Half a day: Raft"
begin: "9:00"
items:
  - { talk: "Why a cluster needs consensus", minutes: 10 }
  - { lesson: first-cluster, minutes: 10 }
  - { lesson: quorum, minutes: 10 }
  - { lesson: election, minutes: 20 }
  - { lesson: replication, minutes: 20 }
  - break: 15
  - { lesson: lost-write, minutes: 20 }
  - { lesson: earlier-term, minutes: 20 }
  - { lesson: read-index, minutes: 20 }
  - { lesson: raft-final, minutes: 20 }
  - { lesson: locks, minutes: 15 }
  - { lesson: replace-member, minutes: 15 }
  - { incident: more-power, minutes: 15 }

title: "A full day: Raft and etcd operations"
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
  - break: 60
  - { lesson: keys, engine: etcd, minutes: 20 }
  - { lesson: backup, engine: etcd, minutes: 20 }
  - { lesson: quota, engine: etcd, minutes: 15 }
  - { lesson: certificates, engine: etcd, minutes: 15 }
  - { lesson: users, engine: etcd, minutes: 15 }
  - { lesson: metrics, engine: etcd, minutes: 15 }
  - break: 15
  - { lesson: upgrade, engine: etcd, minutes: 15 }
  - { lesson: kube-restore, engine: etcd, minutes: 25 }
  - { lesson: lost-majority, engine: etcd, minutes: 15 }
  - { incident: random, among: [no-space, amnesia, midnight, yesterday, straggler], engine: etcd, minutes: 20 }
  - { lesson: restore-final, engine: etcd, minutes: 20 }

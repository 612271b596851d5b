title: "A full day: Raft and etcd operations"
begin: "9:00"
items:
  - { talk: "Why a cluster needs consensus", minutes: 10 }
  - { lesson: first-cluster, minutes: 15 }
  - { lesson: quorum, minutes: 15 }
  - { lesson: election, minutes: 20 }
  - { lesson: replication, minutes: 20 }
  - break: 15
  - { lesson: lost-write, minutes: 20 }
  - { lesson: earlier-term, minutes: 20 }
  - { lesson: read-index, minutes: 20 }
  - { lesson: raft-final, minutes: 20 }
  - { lesson: locks, minutes: 20 }
  - { incident: molasses, minutes: 15 }
  - break: 60
  - { lesson: backup, engine: etcd, minutes: 25 }
  - { lesson: quota, engine: etcd, minutes: 15 }
  - { lesson: replace-member, engine: etcd, minutes: 15 }
  - { lesson: certificates, engine: etcd, minutes: 15 }
  - { lesson: users, engine: etcd, minutes: 20 }
  - { lesson: metrics, engine: etcd, minutes: 15 }
  - break: 15
  - { lesson: upgrade, engine: etcd, minutes: 15 }
  - { lesson: kube-restore, engine: etcd, minutes: 25 }
  - { lesson: lost-majority, engine: etcd, minutes: 15 }
  - { incident: random, engine: etcd, minutes: 35 }

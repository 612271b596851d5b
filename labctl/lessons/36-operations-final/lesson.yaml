title: "Final task: a full cluster with a dead member"
goal: You can repair two faults at once with etcd's own tools, without instructions.
track: Operate etcd
minutes: 15
crash-detection: timeout
hide-causes: true
after: replace-member
start:
  nodes: 3
  leader: turtle1
  settings: { quota-backend-bytes: 4M }
  keys: { greeting: hello }
  fill: report
  then: [labctl fault add wipe turtle3]
steps:
  - name: repair
    predict:
      ask: Can you save a snapshot while the cluster refuses writes?
      answers: ["yes", "no"]
      right: "yes"
      because: A snapshot only reads one member's database, so take it before any repair.
    check:
      - never: { shortcut: used }
        else: labctl has done the replacement of a member for you, and at work there is no labctl. Use `etcdctl member`.
      - never: { key: report, value: none }
        else: The key report was deleted.
      - now: { key: greeting, value: hello }
        else: The key greeting has to keep its value, hello.
      - now: { snapshots: at least 1 }
        else: There is no complete snapshot. Save it as `{scratch}/before.db`.
      - now: { alarm: none }
        else: An alarm is active.
      - now: { voters: 3, healthy: 3 }
        else: There are not three healthy voters.
      - now: { key: repaired }
        else: The key repaired does not exist.
    hints:
      - Look at the status of each endpoint, and at the alarms.
      - Space comes back in three steps, and the second is needed at each member.
      - A member that has lost its disk is removed, and added again as a learner.
      - A node that was started before it was added has an old member ID. `labctl fault add wipe NODE --force` empties its disk.
      - A new member replays the old writes, and can raise the alarm again. Defragment it too, and disarm once more.
    solve:
      - etcdctl --endpoints {turtle1} snapshot save "{scratch}/before.db"
      - etcdctl --endpoints {turtle1} compaction --physical {store-revision}
      - etcdctl --endpoints {turtle1},{turtle2} defrag
      - etcdctl --endpoints {turtle1} alarm disarm
      - etcdctl --endpoints {turtle1} member remove {turtle3.id}
      - etcdctl --endpoints {turtle1} member add turtle3 --learner --peer-urls {turtle3.peer}
      - labctl start turtle3
      - etcdctl --endpoints {turtle1} member promote {turtle3.id}
      # A linearizable read returns once turtle3 has replayed the log, which may have filled its database.
      - etcdctl --endpoints {turtle3} get greeting
      - etcdctl --endpoints {turtle3} defrag
      - etcdctl --endpoints {turtle1} alarm disarm
      - etcdctl --endpoints {turtle1} put repaired yes
    alternative:
      - etcdctl --endpoints {turtle2} snapshot save "{scratch}/other.db"
      - etcdctl --endpoints {turtle2} compaction --physical {store-revision}
      - etcdctl --endpoints {turtle2},{turtle1} defrag
      - etcdctl --endpoints {turtle2} alarm disarm
      - etcdctl --endpoints {turtle2} member remove {turtle3.id}
      - etcdctl --endpoints {turtle2} member add turtle3 --peer-urls {turtle3.peer}
      - labctl start turtle3
      - etcdctl --endpoints {turtle3} get greeting
      - etcdctl --endpoints {turtle3} defrag
      - etcdctl --endpoints {turtle2} alarm disarm
      - labctl ctl put repaired yes
    wrong:
      - fails: etcdctl --endpoints {turtle1} put repaired yes
    near-miss:
      # The cluster is repaired, but by labctl's shortcut.
      - labctl ctl --endpoints {turtle1} snapshot save "{scratch}/before.db"
      - labctl ctl --endpoints {turtle1} compaction --physical {store-revision}
      - labctl ctl --endpoints {turtle1},{turtle2} defrag
      - labctl ctl --endpoints {turtle1} alarm disarm
      - labctl fault heal wipe turtle3
      - labctl ctl --endpoints {turtle3} get greeting
      - labctl ctl --endpoints {turtle3} defrag
      - labctl ctl --endpoints {turtle1} alarm disarm
      - labctl ctl put repaired yes
why: >-
  Save first, then free the space, and change the membership last. `etcdctl compaction` does not shorten the Raft log,
  so a new member that replays this log may need a defragmentation of its own.

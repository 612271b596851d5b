title: Quota, compaction and defragmentation
goal: You can make a full cluster accept writes again, without deleting keys.
track: Operate etcd
minutes: 10
crash-detection: timeout
hide-causes: true
after: first-cluster
start:
  nodes: 3
  settings: { quota-backend-bytes: 4M }
  keys: { greeting: hello }
  fill: report
steps:
  - name: diagnose
    question: { ask: "Which alarm is active?", choices: [none, CORRUPT, NOSPACE] }
    check:
      - once: { answered: NOSPACE }
        else: Name the alarm that blocks the writes.
    hints:
      - Try a `put`, and read the error. `endpoint status -w table` shows the size of each database.
      - |
        This command reaches the goal:

        * `etcdctl alarm list`
    solve:
      - etcdctl alarm list
      - answer: NOSPACE
    alternative:
      - etcdctl --endpoints {endpoints} endpoint status -w table
      - answer: nospace
    wrong: [answer: CORRUPT]
  - name: compact
    predict:
      ask: Will writes succeed after the compaction?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        Compaction frees space inside the database file. etcd compares the size of the whole file with the quota, and an
        alarm stays until you disarm it.
    check:
      - now: { metric: etcd_debugging_mvcc_compact_revision, amount: at least 10 }
        else: Most of the history is still there. Compact up to the current revision.
      - never: { key: report, value: none }
        else: The key report was deleted, but only its old versions had to go.
    hints:
      - 'The line `"Revision"` of `get greeting -w fields` has the current revision.'
      - |
        This command reaches the goal:

        * `etcdctl compaction --physical {store-revision}`
    solve:
      - etcdctl compaction --physical {store-revision}
    alternative:
      - etcdctl --endpoints {turtle3} compaction {store-revision}
    wrong:
      - etcdctl --endpoints {turtle1} compaction 2
    near-miss:
      # The history is gone, but so is the key.
      - labctl ctl --endpoints {turtle1} del report
      - labctl ctl --endpoints {turtle1} compaction --physical {store-revision}
  - name: defragment
    predict:
      ask: You send defrag to turtle1. Which members does it affect?
      answers: [all of them, only turtle1]
      right: only turtle1
      because: Compaction goes through the Raft log. Defragmentation is local to the member that receives it.
    check:
      - now: { defragmented: 3 }
        else: Not every member has been defragmented.
      - now: { metric: etcd_mvcc_db_total_size_in_bytes, amount: at most 3500000 }
        else: A database is still near the quota. Compact up to revision {store-revision}, then defragment again.
    hints:
      - With `--endpoints`, `defrag` takes those members. With `--cluster`, it takes all, one after the other.
      - |
        This command reaches the goal:

        * `etcdctl defrag --cluster`
    solve:
      - etcdctl defrag --cluster
    alternative:
      - etcdctl --endpoints {turtle2} defrag
      - etcdctl --endpoints {turtle3} defrag
      - etcdctl --endpoints {turtle1} defrag
      - labctl restart turtle1       # resets its counter, as an offline defragmentation does
    wrong:
      - etcdctl --endpoints {turtle1} defrag
    near-miss:
      # One member is left out.
      - etcdctl --endpoints {turtle1},{turtle2} defrag
  - name: disarm
    check:
      - now: { alarm: none }
        else: The alarm is still active.
      - now: { key: order }
        else: Confirm the repair by writing the key order.
    hints:
      - The command that lists alarms has a sibling, `alarm disarm`.
      - |
        These commands reach the goal:

        * `etcdctl alarm disarm`
        * `etcdctl put order tea`
    solve:
      - etcdctl alarm disarm
      - etcdctl put order tea
    alternative:
      - etcdctl --endpoints {turtle2} alarm disarm
      - printf 'tea' | etcdctl --endpoints {turtle3} put order
    wrong:
      - fails: etcdctl --endpoints {turtle1} put order tea
    near-miss:
      # The repair is not confirmed.
      - etcdctl alarm disarm
why: >-
  The order is compact, defragment, disarm. To prevent the outage, set `--auto-compaction-retention`
  (kube-apiserver compacts every five minutes by itself), and alert on
  `etcd_mvcc_db_total_size_in_bytes` well before it reaches `etcd_server_quota_backend_bytes`.

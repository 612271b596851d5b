title: Diagnose from metrics
goal: You can find leader changes, a slow disk and an isolated member in Prometheus metrics.
track: Operate etcd
minutes: 12
crash-detection: timeout
hide-causes: true
after: quorum
learn:
  changes: { metric: etcd_server_leader_changes_seen_total, node: turtle1 }
start:
  nodes: 3
  leader: turtle2
  keys: { greeting: hello }
  then:
    - labctl ctl --endpoints {turtle2} move-leader {turtle1.id}
steps:
  - name: elections
    question: { ask: "How many leader changes has turtle1 seen?" }
    check:
      - once: { answered: "{changes}" }
        else: Give the value of that counter at turtle1.
    hints: ["Lines that begin with `#` describe the metric. The value ends the other line."]
    solve:
      - curl -s {turtle1}/metrics | grep leader_changes_seen_total
      - answer: "{changes}"
    alternative:                     # cause one more, and count again
      - etcdctl --endpoints {leader} move-leader {turtle3.id}
      - until: { leader: turtle3, healthy: 3, logs: equal }
      - answer: "{changes}"
    wrong: [answer: "0"]
  - name: slow-disk
    needs: [disk-faults]
    before:
      - labctl fault add disk-slow turtle3 200ms
      - { overwrite: greeting, times: 30 }
      - labctl ctl --endpoints {turtle3} put greeting hello
      - labctl ctl --endpoints {turtle3} put greeting hello
      - labctl ctl --endpoints {turtle3} put greeting hello
      - labctl ctl --endpoints {turtle3} put greeting hello
    predict:
      ask: One follower has a slow disk. Which writes become slow?
      answers: [all of them, those sent to that follower, none]
      right: those sent to that follower
      because: >-
        The leader and the other follower are a quorum. But a member responds only after it has applied the write
        itself. If the leader's disk were slow, you would first run `etcdctl move-leader ID`.
    question: { ask: "Which member has the slow disk?", choices: [turtle1, turtle2, turtle3] }
    check:
      - once: { answered: turtle3 }
        else: Name the member whose fsyncs take the longest.
      - now: { slow-disks: none, healthy: 3 }
        else: Repair that member's disk, and keep all three running.
    hints:
      - 'Read that histogram at each member. Look at the buckets above `le="0.128"`.'
      - |
        These commands reach the goal:

        * `curl -s {turtle3}/metrics | grep wal_fsync_duration`
        * `labctl fault heal disk-slow turtle3`
    solve:
      - curl -s {turtle3}/metrics | grep wal_fsync_duration
      - answer: turtle3
      - labctl fault heal disk-slow turtle3
    alternative:
      - time etcdctl --endpoints {turtle3} put greeting again
      - labctl fault heal disk-slow turtle3
      - answer: turtle3
    wrong:
      - labctl fault heal disk-slow turtle2
      - answer: turtle2
    near-miss:
      # A hidden fault is healed only by its kind and its node.
      - answer: turtle3
      - labctl fault heal --all
  - name: no-leader
    before:
      - labctl fault add isolate turtle2
      - until: { node: turtle2, metric: etcd_server_has_leader, amount: 0 }
    predict:
      ask: A member cannot reach the others. Does it still serve its metrics?
      answers: ["yes", "no"]
      right: "yes"
      because: Metrics are local and need no quorum. So a successful scrape does not mean that a member is healthy.
    question: { ask: "Which member has no leader?", choices: [turtle1, turtle2, turtle3] }
    check:
      - once: { answered: turtle2 }
        else: Name the member at which `etcd_server_has_leader` is 0.
      - now: { metric: etcd_server_has_leader, amount: 1, running: 3 }
        else: Repair the network, so that every member has a leader.
    hints:
      - Read that gauge at each member. The kind of this fault is `isolate`.
      - |
        These commands reach the goal:

        * `curl -s {turtle2}/metrics | grep server_has_leader`
        * `labctl fault heal isolate turtle2`
    solve:
      - curl -s {turtle2}/metrics | grep server_has_leader
      - answer: turtle2
      - labctl fault heal isolate turtle2
    alternative:
      - fails: etcdctl --endpoints {endpoints} --command-timeout 2s endpoint health
      - labctl fault heal isolate turtle2
      - answer: turtle2
    wrong:                           # this only ends the alert
      - answer: turtle2
      - labctl stop turtle2
    undo:
      - fails: labctl start turtle2 --timeout 1
    near-miss:
      # The member is found, but not repaired.
      - answer: turtle2
why: >-
  Scrape every member. Alert on a member without a leader, on frequent leader changes, on the 99th
  percentile of the fsync time, and on the database size. The incident molasses lets you practise.

title: Diagnose from metrics
goal: You can find leader changes, a watch leak and an isolated member in Prometheus metrics.
track: Operate etcd
minutes: 12
crash-detection: timeout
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
  - name: watches
    before:
      - background: etcdctl --endpoints {turtle3} watch jobs/1
      - background: etcdctl --endpoints {turtle3} watch jobs/2
      - until: { node: turtle3, metric: etcd_debugging_mvcc_watcher_total, amount: at least 2 }
    question: { ask: "Which member has the most watchers?", choices: [turtle1, turtle2, turtle3] }
    check:
      - once: { answered: turtle3 }
        else: Compare the number of watchers of all three members.
    hints: ["Each member reports only its own clients. An open `labctl view` adds one watcher."]
    solve:
      - curl -s {turtle3}/metrics | grep mvcc_watcher_total
      - answer: turtle3
    alternative:
      - curl -s {turtle3}/metrics | grep watch_stream_total
      - answer: turtle3
    wrong: [answer: turtle1]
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
      - Read that gauge at each member. `labctl fault heal` repairs a network.
      - |
        These commands reach the goal:

        * `curl -s {turtle2}/metrics | grep server_has_leader`
        * `labctl fault heal --all`
    solve:
      - curl -s {turtle2}/metrics | grep server_has_leader
      - answer: turtle2
      - labctl fault heal --all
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

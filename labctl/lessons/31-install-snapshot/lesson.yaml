title: Catching up after an absence
goal: You can say when a leader sends a snapshot instead of entries, and what that costs.
track: Raft step by step
needs: [turtled]
minutes: 8
crash-detection: timeout
after: log-repair
start:
  nodes: 3
  leader: turtle1
  settings: { snapshot-count: 20, election-timeout: 5000 }
  then:
    - labctl stop turtle3
    - { overwrite: counter, times: 5 }
steps:
  - name: short-absence
    predict:
      ask: How does turtle3 get the writes that it has missed?
      answers: [as log entries, as a snapshot]
      right: as log entries
      because: The leader still has them in its log, so it lowers nextIndex and sends AppendEntries.
    check:
      - now: { logs: equal }
        else: turtle3 has not caught up. Start it.
    hints: ["`labctl status` shows how far each node has applied."]
    solve:
      - labctl start turtle3
      - labctl logs turtle3 --tail 5
    alternative:
      - labctl start
    wrong:
      - labctl restart turtle2
  - name: long-absence
    before:
      - labctl stop turtle3
      - { overwrite: counter, times: 200 }
    predict:
      ask: And now?
      answers: [as log entries, as a snapshot, not at all]
      right: as a snapshot
      because: >-
        The entry at its nextIndex is gone. The leader sends its whole state in InstallSnapshot, with the index and
        term of the last entry in it. turtle3 replaces its state and its log, and gets entries from there on.
    check:
      - once: { node: turtle3, logged: installed a snapshot }
        else: turtle3 has not installed a snapshot. Start it.
      - now: { logs: equal }
        else: turtle3 has not caught up yet.
    hints:
      - The leader and turtle3 both log the transfer.
      - |
        These commands reach the goal:

        * `labctl start turtle3`
        * `labctl logs turtle3 --tail 5`
    solve:
      - labctl start turtle3
      - labctl logs turtle3 --tail 5
    alternative:
      - labctl start
    wrong:
      - etcdctl --endpoints {turtle1} put counter 0
    near-miss:
      # turtle3 runs, but the leader cannot reach it.
      - labctl fault add isolate turtle3 --force
      - launch: turtle3
      - until: { running: 3 }
  - name: history
    question:
      ask: Did the snapshot bring the old versions of counter?
      choices: ["yes", "no"]
    check:
      - once: { request: get, key: counter, at: turtle3, result: ok }
        else: Read an old revision of counter at turtle3.
      - once: { answered: "yes" }
        else: Look at what turtle3 returns for revision 50, which it never got as an entry.
    hints: ["Compacting the Raft log and compacting the store's history are independent."]
    solve:
      - etcdctl --endpoints {turtle3} get counter --rev 50
      - answer: "yes"
    alternative:
      - etcdctl --endpoints {turtle3} get counter --rev 100 --consistency s
      - answer: "yes"
    wrong:
      - answer: "no"
why: >-
  A log cannot grow for ever, so each member drops the entries that it has applied. A member that is further behind
  gets the whole database, which for gigabytes loads the leader's disk and network. etcd keeps 5,000 entries for slow
  followers, so on a busy cluster a restart of a few seconds can already need a snapshot.

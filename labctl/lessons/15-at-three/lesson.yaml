title: At three in the morning
goal: You can diagnose an outage and repair it without losing data.
track: Failures and consistency
needs: [local]
minutes: 15
crash-detection: timeout
after: locks
start: {}
steps:
  - name: paged
    predict:
      ask: You are paged. What do you do first?
      answers: [restart everything, force a new cluster, look and change nothing]
      right: look and change nothing
      because: >-
        The first idea is often the wrong fix. A restart can lose the quorum, and a forced cluster can
        lose writes. Looking costs a minute, and destroys nothing.
    check:
      - once: { incident: open }
        else: No incident has begun. Start one with `labctl incident start --random`.
    hints:
      - "`labctl incident start --random` takes a little while to break things."
    solve:
      - labctl incident start no-space --engine {engine}
    alternative:
      - labctl incident start --engine={engine} --replace no-space
      - etcdctl alarm list
    wrong: [labctl incident list]
  - name: repair
    check:
      - now: { incident: repaired }
        else: You have not yet finished an incident with its service back and nothing lost. Repair the cause, then run `labctl incident finish`. If you have lost data, start another incident.
    hints:
      - Ask in this order. Which nodes run? Which one leads, and do all agree? How many members are there, and how many does a quorum need? What do the logs say?
      - "`labctl incident hint` has hints for this incident, and `labctl incident solve` repairs it."
    solve:
      - labctl incident solve
      - labctl incident finish
    alternative:
      - etcdctl compaction --physical {store-revision}
      - etcdctl defrag
      - etcdctl alarm disarm
      - labctl incident finish
    wrong:
      - etcdctl defrag
      - fails: labctl incident finish
why: >-
  Look first, count the quorum, change one thing, and look again. You have now worked with Raft quorums,
  membership, elections, linearizable reads and locks on a real cluster. `labctl incident list` has more
  incidents, and `labctl up` gives you a lab of your own.
  This track ends with a task without commands: `labctl lesson start failures-final`.

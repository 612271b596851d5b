title: "Final task: from one member to three"
goal: You can grow a cluster without losing its quorum, and without instructions.
track: Cluster formation
needs: [local]
minutes: 10
crash-detection: timeout
after: empty-disk
start:
  nodes: 1
  keys: { greeting: hello }
steps:
  - name: grow
    predict:
      ask: Which addition could stop the cluster?
      answers: [that of the second voter, that of the third voter, neither]
      right: that of the second voter
      because: >-
        Two voters need both for a quorum, so a second one that does not run yet stops all writes. A learner does
        not count until it is promoted.
    check:
      - never: { voters: at least 2, running: 1 }
        else: A second voter was added before its node ran, so the cluster lost its quorum.
      - now: { voters: 3, healthy: 3, clusters: 1 }
        else: There is no single cluster of three healthy voters yet.
      - now: { node: turtle1, is: not member }
        else: turtle1 is still a member.
      - now: { key: greeting, value: hello }
        else: The key greeting has to survive.
    hints:
      - A new member should not have a vote until it has caught up.
      - labctl has a command that creates a node, adds it as a learner and promotes it.
      - Grow first. A leader should hand over its leadership before it is removed.
    solve:
      - labctl add
      - labctl add
      - labctl add
      - etcdctl --endpoints {turtle1} move-leader {turtle2.id}
      - etcdctl --endpoints {turtle2} member remove {turtle1.id}
    alternative:
      - labctl add
      - labctl add
      - etcdctl --endpoints {turtle1} move-leader {turtle3.id}
      - etcdctl --endpoints {turtle3} member remove {turtle1.id}
      - labctl add
    wrong:
      - labctl stop turtle1
    undo:
      - labctl start turtle1
    near-miss:
      # There are three voters, but turtle1 is one of them.
      - labctl add
      - labctl add
      - labctl ctl --endpoints {turtle1} move-leader {turtle2.id}
why: Add a learner, let it catch up, promote it, and change one member at a time. That moves a cluster anywhere.

title: From one member to two
goal: You can grow a cluster without downtime.
track: Cluster formation
needs: [local]
minutes: 8
crash-detection: timeout
after: quorum
start:
  nodes: 1
  keys: { one: uno }
  waiting:
    turtle2:
      initial-cluster: "turtle1={turtle1.peer},turtle2={turtle2.peer}"
      initial-cluster-state: existing
steps:
  - name: announce
    predict:
      ask: turtle2 has been added, but has not started yet. What does turtle1 do meanwhile?
      answers: [it serves as before, it serves all reads, it serves only serializable reads]
      right: it serves only serializable reads
      because: >-
        A voting member counts toward the quorum from the moment it is added. The quorum of two is two,
        and only one runs. You cannot even undo the addition, because a membership change also needs a
        quorum.
    check:
      - once: { voters: 2 }
        else: turtle2 is not a voting member yet. Add it with `member add`.
      - once: { request: write, result: not ok, voters: 2, running: 1 }
        else: Try a write while turtle2 is a member and does not run. If you have started it, `labctl stop turtle2`.
      - never: { voters: 2, node: turtle2, is: not member }
        else: The new member's peer URL is not {turtle2.peer}. It can never connect, and removing it needs its vote.
    hints:
      - "`labctl ctl member add turtle2 --peer-urls {turtle2.peer}`, then `labctl ctl put two dos`"
    solve:
      - labctl ctl member add turtle2 --peer-urls {turtle2.peer}
      - fails: labctl ctl put two dos
    alternative:
      - etcdctl --endpoints {turtle1} member add second --peer-urls={turtle2.peer}
      - fails: etcdctl --endpoints {turtle1} put two dos
    wrong:                           # the client port instead of the peer port
      - etcdctl --endpoints {turtle1} member add turtle2 --peer-urls={turtle2}
      - fails: etcdctl --endpoints {turtle1} --command-timeout 1s put two dos
  - name: arrive
    predict:
      ask: Both run. How many of the two may fail now?
      answers: [none, one]
      right: none
      because: Each of them is needed for the quorum. Two machines are twice as likely to cause an outage as one.
    check:
      - now: { voters: 2, healthy: 2 }
        else: turtle2 is not healthy yet. Start it.
      - once: { request: write, result: ok }
        else: Both run. See that a write succeeds again.
    hints:
      - "`labctl start turtle2`"
    solve:
      - labctl start turtle2
      - labctl ctl put two dos
    alternative:
      - labctl start
      - etcdctl --endpoints {turtle2} put two dos
    wrong:
      - fails: etcdctl --endpoints {turtle1} --command-timeout 1s put two dos
  - name: learner
    predict:
      ask: A learner is added and never starts. What does that cost the cluster?
      answers: [nothing, one failure that it could tolerate, its quorum]
      right: nothing
      because: A learner does not count toward the quorum. It is promoted to voter only after it has caught up with the leader.
    check:
      - now: { voters: 3, healthy: 3 }
        else: There are not three healthy voters yet. `labctl add turtle3` adds the third.
      - once: { request: get, key: one, result: ok, at: turtle3 }
        else: Read the key one at turtle3.
    hints:
      - "`labctl add turtle3` prints the address of turtle3. Give that to `--endpoints`."
    solve:
      - labctl add turtle3
      - labctl ctl --endpoints {turtle3} get one
    alternative:
      - labctl add
      - etcdctl --endpoints {turtle3} get one --print-value-only
    wrong:
      - etcdctl --endpoints {turtle2} get one
    near-miss:
      # The read goes to an old member.
      - labctl add turtle3
      - labctl ctl --endpoints {turtle2} get one
why: >-
  A membership change alters the quorum immediately. Add one member at a time, as a learner first, and
  end with an odd number. `labctl compare add` compares both methods.

title: The hole between one and two
goal: You can grow a cluster without a gap in its service.
minutes: 8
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
      ask: turtle2 is announced, and has not started yet. What does turtle1 do meanwhile?
      answers: [it serves as before, it serves reads only, it serves nobody]
      right: it serves nobody
      because: >-
        A member counts from the moment it is added. The quorum of two is two, and only one runs.
        You cannot even take the addition back, since that is a write as well.
    check:
      - once: { members: 2 }
        else: The cluster does not know of turtle2 yet. Add it with `labctl ctl member add`.
      - once: { write: not ok, members: 2, running: 1 }
        else: Try a write while turtle2 is a member and does not run. If you have started it, `labctl stop turtle2`.
    hints:
      - "`labctl ctl member add turtle2 --peer-urls {turtle2.peer}`, then `labctl ctl put two dos`"
    solve:
      - labctl ctl member add turtle2 --peer-urls {turtle2.peer}
      - fails: labctl ctl --command-timeout 2s put two dos
  - name: arrive
    predict:
      ask: Both run. How many of the two may fail now?
      answers: [none, one]
      right: none
      because: Each of them is needed for the quorum. Two machines are twice as likely to stop you as one.
    check:
      - now: { voters: 2, healthy: 2 }
        else: turtle2 is not healthy yet. Start it.
      - once: { write: ok }
        else: Both run. See that a write succeeds again.
    hints:
      - "`labctl start turtle2`"
    solve:
      - labctl start turtle2
      - labctl ctl put two dos
  - name: learner
    predict:
      ask: A learner is added and never starts. What does that cost the cluster?
      answers: [nothing, one failure that it could bear, its quorum]
      right: nothing
      because: A learner has no vote, so no quorum counts on it. It gets its vote only when it runs and has caught up.
    check:
      - now: { voters: 3, healthy: 3 }
        else: There are not three healthy voters yet. `labctl add turtle3` brings the third.
      - once: { read: one, answer: uno, at: turtle3 }
        else: Ask turtle3 for the key one, which is older than it.
    hints:
      - "`labctl add turtle3` prints the address of turtle3. Give that to `--endpoints`."
    solve:
      - labctl add turtle3
      - labctl ctl --endpoints {turtle3} get one
why: >-
  Changing the members changes the quorum, at once. So add one member at a time, as a learner first,
  and do not rest at an even number. `labctl compare add` draws both ways side by side.

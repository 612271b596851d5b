title: A leader that nobody hears
goal: You can explain what happens to reads and writes at a partitioned leader.
track: Failures and consistency
minutes: 10
crash-detection: timeout
after: quorum
start: { nodes: 5, leader: turtle1, keys: { greeting: hello } }
steps:
  - name: cut
    predict:
      ask: turtle1 leads and is isolated. Can two turtles claim leadership at the same time?
      answers: [never, for a moment, until it is healed]
      right: for a moment
      because: >-
        They lead in different terms, and only one of them reaches a majority. The other one notices
        after a second or two that no quorum responds, and steps down. This is called CheckQuorum. The
        lesson log-repair stops the clocks to show both leaders at once.
    check:
      - now: { node: turtle1, is: isolated }
        else: Cut all links between turtle1 and the other members.
      - now: { leader: not turtle1, term: higher }
        else: No other turtle leads yet. Give it two seconds.
    hints:
      - "`labctl fault add isolate turtle1`"
    solve:
      - labctl fault add isolate turtle1
    alternative:
      - labctl fault add partition turtle1 / turtle2,turtle3,turtle4,turtle5
    wrong: [labctl fault add isolate turtle2]
    undo:
      - labctl fault heal --all
      - until: { healthy: 5 }
  - name: write
    predict:
      ask: What does a client get when it writes at turtle1?
      answers: [OK, a definite rejection, a timeout]
      right: a timeout
      because: >-
        turtle1 cannot replicate the write to a quorum. A timeout does not mean that a write failed: its
        outcome is indeterminate (unknown), so the client must check before it retries.
    check:
      - once: { request: write, result: not ok, at: turtle1, node: turtle1, is: isolated }
        else: No write has reached turtle1 since it was isolated.
      - once: { key: greeting, value: again, node: turtle1, is: isolated }
        else: The majority can write. Set greeting to again there.
    hints:
      - "`--endpoints {turtle1}` is the isolated node, `--endpoints {leader}` the new leader."
    solve:
      - fails: labctl ctl --endpoints {turtle1} put greeting lonely
      - labctl ctl --endpoints {leader} put greeting again
    alternative:
      - etcdctl --endpoints {follower} put greeting again
      - fails: etcdctl --endpoints {turtle1} --command-timeout 8s put greeting lonely
    wrong:
      - etcdctl --endpoints {leader} put greeting lonely
      - etcdctl --endpoints {leader} put greeting again
  - name: read
    predict:
      ask: What does turtle1 answer to a serializable read of greeting?
      answers: [hello, lonely, again]
      right: hello
      because: >-
        It returns the last value that it knows to be committed. It never returns an uncommitted write,
        and it has not received the newer one. This is a stale read.
    check:
      - once: { request: get, key: greeting, result: ok, at: turtle1, serializable: true }
        else: Run a serializable read of greeting at turtle1.
      - never: { node: turtle1, is: not isolated }
        else: The partition was healed, so turtle1 is no longer stale.
    hints:
      - A plain get is linearizable and needs a quorum. `--consistency=s` reads only this turtle's copy.
    solve:
      - fails: labctl ctl --endpoints {turtle1} --command-timeout 7s get greeting
      - labctl ctl --endpoints {turtle1} get greeting --consistency=s
    alternative:
      - etcdctl --endpoints {turtle1} get greet --prefix --consistency s
    wrong:
      - etcdctl --endpoints {leader} get greeting --consistency s
  - name: heal
    predict:
      ask: turtle1 is back. What is greeting now?
      answers: [hello, lonely, again]
      right: again
      because: >-
        turtle1 sees a higher term and follows the new leader. lonely was never committed: turtle1 had
        most likely stepped down before it arrived, and then it never entered a log. But turtled holds
        a request for seven seconds. Had the partition healed that soon, it would have forwarded lonely
        to the new leader, after the client timed out.
    check:
      - now: { cut-links: none }
        else: The partition is still there.
      - now: { healthy: 5, logs: equal }
        else: Not all members have caught up. Give them a moment.
      - once: { request: get, key: greeting, result: ok, at: turtle1, cut-links: none }
        else: Read greeting at turtle1 once more.
    hints:
      - "`labctl fault heal --all`"
    solve:
      - labctl fault heal --all
      - until: { healthy: 5, logs: equal }
      - labctl ctl --endpoints {turtle1} get greeting
    alternative:
      - labctl fault heal partition turtle1
      - until: { healthy: 5 }
      - etcdctl --endpoints {turtle1} get greeting -w json
    wrong:
      - etcdctl --endpoints {turtle1} get greeting --consistency s
why: >-
  A leader may have been replaced without knowing it. So in Raft it confirms its leadership with a round
  of heartbeats before a read (ReadIndex), and replicates a write to a quorum before acknowledging it.

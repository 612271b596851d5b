title: A leader that nobody hears
goal: You can explain what happens to reads and writes at a partitioned leader.
minutes: 10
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
        after a second or two that no quorum responds, and steps down. This is called CheckQuorum.
    check:
      - now: { fault: isolate turtle1 }
        else: turtle1 still reaches the others.
      - now: { leader: not turtle1, term: higher }
        else: No other turtle leads yet. Give it two seconds.
    hints:
      - "`labctl fault add isolate turtle1`"
    solve:
      - labctl fault add isolate turtle1
  - name: write
    predict:
      ask: What does a client get when it writes at turtle1?
      answers: [OK, a definite rejection, a timeout]
      right: a timeout
      because: >-
        turtle1 cannot replicate the write to a quorum. A timeout does not mean that a write failed: its
        outcome is indeterminate (unknown), so the client must check before it retries.
    check:
      - once: { write: not ok, at: turtle1, while: isolate turtle1 }
        else: No write was attempted at turtle1 since it was isolated. Do it with `labctl ctl`.
      - once: { write: ok, key: greeting, value: again, at: not turtle1, while: isolate turtle1 }
        else: The majority can write. Set greeting to again there.
    hints:
      - "`--endpoints {turtle1}` is the isolated node, `--endpoints {leader}` the new leader."
    solve:
      - fails: labctl ctl --endpoints {turtle1} --command-timeout 2s put greeting lonely
      - labctl ctl --endpoints {leader} put greeting again
  - name: read
    predict:
      ask: What does turtle1 answer to a serializable read of greeting?
      answers: [hello, lonely, again]
      right: hello
      because: >-
        It returns the last value that it knows to be committed. It never returns an uncommitted write,
        and it has not received the newer one. This is a stale read.
    check:
      - once: { read: greeting, answer: hello, at: turtle1, serializable: true }
        else: Run a serializable read of greeting at turtle1.
    hints:
      - A plain get is linearizable and needs a quorum. `--consistency=s` reads only this turtle's copy.
    solve:
      - fails: labctl ctl --endpoints {turtle1} --command-timeout 7s get greeting
      - labctl ctl --endpoints {turtle1} get greeting --consistency=s
  - name: heal
    predict:
      ask: turtle1 is back. What is greeting now?
      answers: [hello, lonely, again]
      right: again
      because: >-
        turtle1 sees a higher term and follows the new leader, whose entries overwrite its uncommitted
        ones. Those were never acknowledged. But turtle1 holds a request for seven seconds. Had the
        partition healed that soon, it would have forwarded lonely to the new leader, after the client
        timed out.
    check:
      - now: { fault: none }
        else: turtle1 is still isolated.
      - now: { healthy: 5, logs: equal }
        else: "{behind} has not caught up. Give it a moment."
      - once: { read: greeting, at: turtle1, answer: again, fault: none }
        else: Read greeting at turtle1 once more. If it says lonely, your timed-out write has arrived after all; put again once more.
    hints:
      - "`labctl fault heal --all`"
    solve:
      - labctl fault heal --all
      - until: { healthy: 5, logs: equal }
      - labctl ctl --endpoints {turtle1} get greeting
why: >-
  A leader may have been replaced without knowing it. So in Raft it confirms its leadership with a round
  of heartbeats before a read (ReadIndex), and replicates a write to a quorum before acknowledging it.

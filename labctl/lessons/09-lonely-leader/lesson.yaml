title: A leader that nobody hears
goal: You can tell whether a leader may be believed, and what becomes of a write that it took alone.
minutes: 10
after: quorum
start: { nodes: 5, leader: turtle1, keys: { greeting: hello } }
steps:
  - name: cut
    predict:
      ask: turtle1 leads and is cut off. Can two turtles say at once that they lead?
      answers: [never, for a moment, until it is healed]
      right: for a moment
      because: >-
        They lead in different terms, and only one of them reaches a majority. The other one notices
        after a second or two that nobody answers, and steps down.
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
      ask: What does a client hear that writes at turtle1?
      answers: [OK, a clear no, nothing until its time is up]
      right: nothing until its time is up
      because: >-
        turtle1 cannot get the write to a majority, and cannot know what will become of it. So a
        timeout does not mean no. It means unknown, and the client must look before it repeats.
    check:
      - once: { write: not ok, at: turtle1, while: isolate turtle1 }
        else: Nobody has tried to write at turtle1 since it was cut off. Do it with `labctl ctl`.
      - once: { write: ok, key: greeting, value: again, at: not turtle1, while: isolate turtle1 }
        else: The majority can write. Set greeting to again there.
    hints:
      - "`--endpoints {turtle1}` is the lonely one, `--endpoints {leader}` the new leader."
    solve:
      - fails: labctl ctl --endpoints {turtle1} --command-timeout 2s put greeting lonely
      - labctl ctl --endpoints {leader} put greeting again
  - name: read
    predict:
      ask: What does turtle1 answer to a serializable read of greeting?
      answers: [hello, lonely, again]
      right: hello
      because: >-
        It shows what it last knew to be committed. It never shows a write that no majority has
        confirmed, and it has not heard of the newer one. This is a stale read.
    check:
      - once: { read: greeting, answer: hello, at: turtle1, serializable: true }
        else: turtle1 still has an old answer for those who do not insist. Get it.
    hints:
      - A plain get asks a majority. `--consistency=s` asks this turtle only.
    solve:
      - fails: labctl ctl --endpoints {turtle1} --command-timeout 7s get greeting
      - labctl ctl --endpoints {turtle1} get greeting --consistency=s
  - name: heal
    predict:
      ask: turtle1 is back. What is greeting now?
      answers: [hello, lonely, again]
      right: again
      because: >-
        turtle1 hears of a higher term and follows. Whatever it had in its log alone is overwritten
        by the new leader's entries. Nobody had been told that it was safe. But turtle1 keeps a
        request for seven seconds. Had the cables come back that soon, it would have passed lonely on
        to the new leader, long after the client gave up.
    check:
      - now: { fault: none }
        else: turtle1 is still cut off.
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
  Being called leader proves nothing. A leader proves itself by a round of heartbeats before it answers
  a read, and by a majority of disks before it acknowledges a write.

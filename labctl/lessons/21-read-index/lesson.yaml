title: Linearizable reads with ReadIndex
track: Raft step by step
needs: [turtled]
goal: You can follow a linearizable read, and say what it costs.
minutes: 15
crash-detection: timeout
after: log-repair
start:
  nodes: 3
  leader: turtle1
  settings: { election-timeout: 5000 } # no election by accident, even on a busy host
  keys: { color: green }
  then:
    - until: { logs: equal }
    - labctl time manual
    - labctl time deliver --until-idle
steps:
  - name: at-leader
    predict:
      ask: Can the leader serve the read without adding an entry to the log?
      answers: ["yes", "no"]
      right: "yes"
      because: A round of heartbeats to a majority is enough, so a read writes nothing to disk.
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { deposed: turtle1 }
        else: This step needs turtle1 as the leader of the latest term.
      - once: { request: get, key: color, at: turtle1, serializable: false, result: ok }
        else: turtle1 has not completed a linearizable read of color. etcdctl needs `--command-timeout 10m`.
    hints:
      - Only a heartbeat that was sent after the read began confirms it.
    solve:
      - background: labctl ctl --endpoints {turtle1} get color
      - until: { held: heartbeat }
      - labctl time deliver --kind heartbeat --to turtle2
      - labctl time deliver --kind heartbeat-answer
    alternative:
      - background: etcdctl --endpoints {turtle1} --command-timeout 10m get color
      - until: { held: heartbeat }
      - labctl time deliver --until-idle
    wrong:
      - labctl ctl --endpoints {turtle1} get color --consistency=s
  - name: at-follower
    predict:
      ask: Which node looks up the value?
      answers: [the leader, the follower]
      right: the follower
      because: >-
        The leader sends only an index. The follower waits until it has applied that entry, then reads its own
        store.
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { deposed: turtle1 }
        else: This step needs turtle1 as the leader of the latest term.
      - once: { request: get, key: color, at: turtle2, serializable: false, result: ok }
        else: turtle2 has not completed a linearizable read of color.
    hints:
      - "The read needs four messages: the follower's request, a heartbeat, its response, and the leader's answer."
      - |
        These commands reach the goal:

        * `labctl ctl --endpoints {turtle2} get color &`
        * `labctl time deliver --kind read`
        * `labctl time deliver --kind heartbeat,heartbeat-answer --until-idle`
        * `labctl time deliver --kind read-answer`
    solve:
      - background: labctl ctl --endpoints {turtle2} get color
      - until: { held: read }
      - labctl time deliver --kind read
      - labctl time deliver --kind heartbeat,heartbeat-answer --until-idle
      - labctl time deliver --kind read-answer
    alternative:
      - background: etcdctl --endpoints {turtle2} --command-timeout 10m get color
      - until: { held: read }
      - labctl time deliver --until-idle
    wrong:
      - labctl ctl --endpoints {turtle2} get color --consistency=s
    near-miss:
      # The read index never reaches turtle2.
      - background: labctl ctl --endpoints {turtle2} get color
      - until: { held: read }
      - labctl time deliver --kind read,heartbeat,heartbeat-answer --until-idle
  - name: depose
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { node: turtle1, role: not leader }
        else: turtle1 has stepped down too early.
      - never: { node: turtle1, is: stopped }
        else: turtle1 has stopped, so it no longer takes itself for the leader.
      - now: { leader: not turtle1 }
        else: No other node has been elected.
      - now: { key: color, value: blue }
        else: The new leader has not committed blue.
    hints:
      - Deliver nothing to or from turtle1. In a terminal, `labctl time deliver --among turtle2,turtle3` keeps it out.
      - Let turtle3 time out, and drop its pre-votes. Then let turtle2 time out, and win.
      - |
        These commands reach the goal:

        * `labctl time timeout turtle3`
        * `labctl time drop --all`
        * `labctl time timeout turtle2`
        * `labctl time deliver --among turtle2,turtle3 --until-idle`
        * `labctl ctl --endpoints {turtle2} put color blue &`
        * `labctl time deliver --among turtle2,turtle3 --until-idle`
    solve:
      - labctl time timeout turtle3
      - labctl time drop --all
      - labctl time timeout turtle2
      - labctl time deliver --among turtle2,turtle3 --until-idle
      - background: labctl ctl --endpoints {turtle2} put color blue
      - until: { node: turtle2, entry: color, committed: none }
      - labctl time deliver --among turtle2,turtle3 --until-idle
    alternative:
      - labctl time timeout turtle2
      - labctl time drop --all
      - labctl time timeout turtle3
      - labctl time deliver --among turtle2,turtle3 --until-idle
      - background: etcdctl --endpoints {turtle3} --command-timeout 10m put color blue
      - until: { node: turtle3, entry: color, committed: none }
      - labctl time deliver --among turtle2,turtle3 --until-idle
    wrong:
      - labctl time timeout turtle2
      - labctl time deliver --among turtle2,turtle3 --until-idle
    near-miss:
      # The new leader has appended blue, but not committed it.
      - labctl time timeout turtle3
      - labctl time drop --all
      - labctl time timeout turtle2
      - labctl time deliver --among turtle2,turtle3 --until-idle
      - background: labctl ctl --endpoints {turtle2} put color blue
      - until: { node: turtle2, entry: color, committed: none }
  - name: serializable
    question:
      ask: Which value does turtle1 return?
      choices: [green, blue]
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { node: turtle1, role: not leader }
        else: turtle1 has stepped down too early.
      - never: { node: turtle1, is: stopped }
        else: turtle1 has stopped, so it no longer takes itself for the leader.
      - once: { request: get, key: color, at: turtle1, serializable: true, result: ok }
        else: turtle1 has not served a serializable read of color.
      - once: { answered: green }
        else: Answer with the value that turtle1 returned.
    hints:
      - Ask for a serializable read, at the endpoint of turtle1.
      - |
        This command reaches the goal:

        * `labctl ctl --endpoints {turtle1} get color --consistency=s`
    solve:
      - labctl ctl --endpoints {turtle1} get color --consistency=s
      - answer: green
    alternative:
      - etcdctl --endpoints {turtle1} --command-timeout 10m get color --consistency=s
      - answer: green
    wrong:
      - labctl ctl --endpoints {turtle2} get color --consistency=s
      - answer: blue
    near-miss:
      # The answer is right, but turtle1 was not asked.
      - labctl ctl --endpoints {turtle2} get color --consistency=s
      - answer: green
  - name: confirm
    predict:
      ask: A client starts a linearizable read at turtle1. Can it return green?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        The response carries a higher term, so turtle1 steps down. turtled then asks the new leader and returns blue.
        etcd may fail the read with "leader changed", and the client tries again.
    check:
      - once: { request: get, key: color, at: turtle1, serializable: false, result: ok }
        else: turtle1 has not completed a linearizable read of color.
    hints:
      - The read can finish only after turtle1 has caught up with the new leader.
      - |
        These commands reach the goal:

        * `labctl ctl --endpoints {turtle1} get color &`
        * `labctl time deliver --from turtle1 --kind heartbeat`
        * `labctl time deliver --kind heartbeat-answer`
        * `labctl time normal`
    solve:
      - background: labctl ctl --endpoints {turtle1} get color
      - until: { node: turtle1, held: heartbeat }
      - labctl time deliver --from turtle1 --kind heartbeat
      - labctl time deliver --kind heartbeat-answer
      - labctl time normal
    alternative:
      - background: etcdctl --endpoints {turtle1} --command-timeout 10m get color
      - until: { node: turtle1, held: heartbeat }
      - labctl time deliver --until-idle
      - labctl time normal
    wrong:
      - labctl ctl --endpoints {turtle1} get color --consistency=s
    near-miss:
      # The read has begun, but nobody confirms it.
      - background: labctl ctl --endpoints {turtle1} get color
      - until: { node: turtle1, held: heartbeat }
why: >-
  A leader cannot know by itself that it still leads. ReadIndex costs a round trip to a majority, and does not
  depend on clocks. A serializable read saves that round trip and works without a quorum, but may be stale.
  This track ends with a task without commands: `labctl lesson start raft-final`.

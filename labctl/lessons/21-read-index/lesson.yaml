title: Linearizable reads with ReadIndex
track: Raft step by step
needs: [turtled]
goal: You can explain why a linearizable read needs a quorum, but no log entry.
minutes: 15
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
      ask: Does the read add an entry to the log?
      answers: ["yes", "no"]
      right: "no"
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
      - "`labctl time deliver --until-idle` delivers whatever is left."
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
      - "`--among turtle2,turtle3` keeps turtle1 out."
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
  - name: stale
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
      - Use the endpoint of turtle1, not that of the new leader.
    solve:
      - labctl ctl --endpoints {turtle1} get color --consistency=s
      - answer: green
    alternative:
      - etcdctl --endpoints {turtle1} --command-timeout 10m get color --consistency=s
      - answer: green
    wrong:
      - labctl ctl --endpoints {turtle2} get color --consistency=s
      - answer: blue
  - name: confirm
    predict:
      ask: Can this read return green?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        The response carries a higher term, so turtle1 steps down. turtled then asks the new leader and returns
        blue. etcd may fail the read with "leader changed", and the client tries again.
    check:
      - once: { request: get, key: color, at: turtle1, serializable: false, result: ok }
        else: turtle1 has not completed a linearizable read of color.
    hints:
      - The read can finish only after turtle1 has caught up with the new leader.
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
why: >-
  A leader cannot know by itself that it still leads. ReadIndex costs a round trip to a majority, and does not
  depend on clocks. A serializable read saves that round trip and works without a quorum, but may be stale.
  This track ends with a task without commands: `labctl lesson start raft-final`.

title: Serve a stale linearizable read
goal: You can show why a leader asks a majority before it serves a read.
track: Break Raft
needs: [turtled]
minutes: 15
crash-detection: timeout
after: read-index
start:
  nodes: 3
  leader: turtle1
  settings: { election-timeout: 5000 } # no election by accident, even on a busy host
  keys: { color: green }
  then:
    - until: { logs: equal }
    - labctl time manual
    - labctl time deliver --until-idle
  rule-off: read-index
steps:
  - name: break
    predict:
      ask: The others elect a new leader while time is paused. When does turtle1 step down?
      answers: [as soon as the new leader wins, when it sees a higher term, at the next write]
      right: when it sees a higher term
      because: It learns of a new term only from a message. Until then it takes itself for the leader.
    check:
      - never: { time: running }
        else: Time was resumed, so the moves could not be repeated.
      - now: { violated: linearizability }
        else: No linearizable read has returned an outdated value.
    hints:
      - turtle1 must go on believing that it leads. Deliver nothing to it.
      - A follower ignores an election while it trusts its leader, so both followers have to time out.
      - Put another color at the new leader, deliver its messages, and then get color at turtle1.
    solve:
      - labctl time timeout turtle3
      - labctl time drop --all
      - labctl time timeout turtle2
      - labctl time deliver --among turtle2,turtle3 --until-idle
      - background: labctl ctl --endpoints {turtle2} put color blue
      - until: { node: turtle2, entry: color, committed: none }
      - labctl time deliver --among turtle2,turtle3 --until-idle
      - labctl ctl --endpoints {turtle1} get color
    alternative:
      - labctl time timeout turtle2
      - labctl time drop --all
      - labctl time timeout turtle3
      - labctl time deliver --among turtle2,turtle3 --until-idle
      - background: labctl ctl --endpoints {turtle3} put color blue
      - until: { node: turtle3, entry: color, committed: none }
      - labctl time deliver --among turtle2,turtle3 --until-idle
      - labctl ctl --endpoints {turtle1} get color
    wrong:
      - labctl ctl --endpoints {turtle1} get color
    near-miss:
      # The read is stale, but only serializable.
      - labctl time timeout turtle3
      - labctl time drop --all
      - labctl time timeout turtle2
      - labctl time deliver --among turtle2,turtle3 --until-idle
      - background: labctl ctl --endpoints {turtle2} put color blue
      - until: { node: turtle2, entry: color, committed: none }
      - labctl time deliver --among turtle2,turtle3 --until-idle
      - labctl ctl --endpoints {turtle1} get color --consistency=s
  - name: rule-on
    repeat-moves: true
    question:
      ask: What will the responses to its heartbeats tell turtle1?
      choices:
        - that it still leads
        - that there is a higher term
        - the new value
    check:
      - once: { answered: that there is a higher term }
        else: Look at the last messages, and at the logs.
    hints:
      - The lab has stopped at the first move that went differently.
    solve:
      - answer: that there is a higher term
    alternative:
      - labctl time
      - answer: that there is a higher term
    wrong:
      - answer: that it still leads
why: >-
  A leader serves a read only after a majority has answered a heartbeat that was sent after the read began. A newer
  leader has a majority too, so at least one response reveals it.

title: Make two logs diverge
goal: You can show what the consistency check of AppendEntries prevents.
track: Break Raft
needs: [turtled]
minutes: 15
crash-detection: timeout
after: log-repair
start:
  nodes: 3
  leader: turtle1
  settings: { election-timeout: 5000 } # no election by accident, even on a busy host
  then:
    - until: { logs: equal }
    - labctl time manual
    - labctl time deliver --until-idle
    - background: labctl ctl --endpoints {turtle1} put draft unconfirmed
    - until: { entry: draft, replicas: 1 }
    - labctl time timeout turtle3
    - labctl time drop --from turtle3 --all
    - labctl time timeout turtle2
    - labctl time deliver --among turtle2,turtle3 --until-idle
    - labctl time deliver --from turtle1 --to turtle2
    - labctl time deliver --from turtle2 --to turtle1 --kind heartbeat-answer
    - labctl time drop --all
  rule-off: consistency-check
steps:
  - name: break
    predict:
      ask: With the check on, is comparing one entry enough to know that two logs agree up to it?
      answers: ["yes", "no"]
      right: "yes"
      because: >-
        A follower compares only the entry before the new ones. By induction that covers all earlier entries, so
        skipping the check once leaves a difference for good.
    check:
      - never: { time: running }
        else: Time was resumed, so the moves could not be repeated.
      - never: { node: turtle1, entry: draft, replicas: none }
        unless: { violated: state-machine-safety }
        else: An append has replaced draft at turtle1.
      - now: { violated: state-machine-safety }
        else: No two nodes have committed different entries at one index.
    hints:
      - An append that carries the conflicting index still repairs the log. You need one that begins after it.
      - A new leader assumes that every follower has its whole log, and sends only its no-op.
      - Crash turtle2, and let turtle3 win with the vote of turtle1.
    solve:
      - labctl kill turtle2
      - labctl time timeout turtle3
      - labctl time deliver --until-idle
    alternative:
      - labctl time timeout turtle3
      - labctl time deliver --among turtle1,turtle3 --until-idle
    wrong:
      - labctl time timeout turtle1
      - labctl time deliver --until-idle
    near-miss:
      # The logs differ, but turtle1 commits nothing.
      - labctl time timeout turtle3
      - labctl time deliver --among turtle1,turtle3 --kind pre-vote,pre-vote-granted,vote,vote-granted --until-idle
  - name: rule-on
    repeat-moves: true
    question:
      ask: Why does turtle1 refuse the append?
      choices:
        - its term is higher
        - its entry at prevLogIndex has another term
        - its log is too short
    check:
      - once: { answered: its entry at prevLogIndex has another term }
        else: Look at the last messages, and at the logs.
    hints:
      - The lab has stopped at the first move that went differently.
    solve:
      - answer: its entry at prevLogIndex has another term
    alternative:
      - labctl time
      - answer: its entry at prevLogIndex has another term
    wrong:
      - answer: its term is higher
why: >-
  A follower accepts entries only after one that matches in index and term. So two logs that share an entry share all
  before it (Log Matching), and a commit index means the same entries everywhere.

title: Elect two leaders in one term
goal: You can show why a vote is written to disk before it is granted.
track: Break Raft
needs: [turtled]
minutes: 15
crash-detection: timeout
after: election
start:
  nodes: 3
  leader: turtle1
  settings: { election-timeout: 5000 } # no election by accident, even on a busy host
  then:
    - until: { logs: equal }
    - labctl time manual
    - labctl time deliver --until-idle
    - labctl kill turtle1
    - labctl start turtle1
    # The followers trust turtle1 until their timers expire.
    - labctl time timeout turtle2 turtle3
    - labctl time drop --all
  rule-off: persisted-vote
steps:
  - name: break
    predict:
      ask: How many of the three nodes must vote twice in a term to give it two leaders?
      answers: [one, two, all three]
      right: one
      because: >-
        Two majorities share a node. So that node has to vote twice, which it does only if it forgets its first vote.
    check:
      - never: { time: running }
        else: Time was resumed, so the moves could not be repeated.
      - now: { violated: election-safety }
        else: No term has had two leaders.
    hints:
      - Two majorities of three nodes share one node.
      - The second candidate must not hear of the first election, or its term would be too high.
      - After the first election, kill and start the voter. Then let the third node time out.
    solve:
      - labctl time timeout turtle1
      - labctl time deliver --among turtle1,turtle3 --kind pre-vote,pre-vote-granted,vote,vote-granted --until-idle
      - labctl time drop --all
      - labctl kill turtle3
      - labctl start turtle3
      - labctl time timeout turtle2
      - labctl time deliver --among turtle2,turtle3 --kind pre-vote,pre-vote-granted,vote,vote-granted --until-idle
    alternative:
      - labctl time timeout turtle3
      - labctl time deliver --among turtle2,turtle3 --kind pre-vote,pre-vote-granted,vote,vote-granted --until-idle
      - labctl restart turtle2
      - labctl time timeout turtle1
      - labctl time deliver --among turtle1,turtle2 --kind pre-vote,pre-vote-granted,vote,vote-granted --until-idle
    wrong:
      - labctl time timeout turtle1
      - labctl time deliver --until-idle
    near-miss:
      # Two nodes lead, but in different terms.
      - labctl time timeout turtle1
      - labctl time deliver --among turtle1,turtle3 --kind pre-vote,pre-vote-granted,vote,vote-granted --until-idle
      - labctl time drop --all
      - labctl time timeout turtle3
      - labctl time deliver --among turtle2,turtle3 --kind pre-vote,pre-vote-granted,vote,vote-granted --until-idle
  - name: rule-on
    repeat-moves: true
    question:
      ask: What has the restarted node read from its disk?
      choices:
        - only its log
        - its log and its term
        - its log and its term and its vote
    check:
      - once: { answered: its log and its term and its vote }
        else: Look at the last messages, and at the logs.
    hints:
      - The lab has stopped at the first move that went differently.
    solve:
      - answer: its log and its term and its vote
    alternative:
      - labctl time
      - answer: its log and its term and its vote
    wrong:
      - answer: only its log
why: >-
  A node syncs its term and its vote before it responds, so a crash cannot make it vote twice in a term. That is also
  why a member that has lost its disk must come back under a new ID.

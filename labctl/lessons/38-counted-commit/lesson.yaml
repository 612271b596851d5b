title: Overwrite a committed entry
goal: You can show why a leader counts replicas only for its own term.
track: Break Raft
needs: [turtled]
minutes: 15
crash-detection: timeout
after: earlier-term
start:
  nodes: 3
  leader: turtle1
  settings: { election-timeout: 5000 } # no election by accident, even on a busy host
  then:
    - until: { logs: equal }
    - labctl time manual
    - labctl time deliver --until-idle
    # An entry above 1 MiB travels alone, without the empty entry of a later leader.
    - background: labctl ctl --endpoints {turtle1} put report
      input-kb: 1100
    - until: { entry: report, replicas: 1 }
    # turtle3 wins the next term, and replicates nothing.
    - labctl time timeout turtle2
    - labctl time drop --from turtle2 --all
    - labctl time timeout turtle3
    - labctl time deliver --kind pre-vote,pre-vote-granted,vote,vote-granted --until-idle --among turtle2,turtle3
    # turtle1 steps down, and wins the term after that.
    - labctl time deliver --among turtle1,turtle2 --until-idle
    - labctl time drop --all
    - labctl time timeout turtle1
    - labctl time deliver --kind pre-vote,pre-vote-granted,vote,vote-granted --until-idle --among turtle1,turtle2
    # Both refuse its first append; only the refusal of turtle2 arrives.
    - labctl time deliver --kind append --all
    - labctl time drop --among turtle1,turtle3 --all
    - labctl time deliver --kind append-refused
  rule-off: own-term-commit
steps:
  - name: break
    predict:
      ask: One log is longer, and another ends in a higher term. Which is more up to date for a voter?
      answers: [the longer one, the one with the higher last term]
      right: the one with the higher last term
      because: >-
        So a node whose last entry has a higher term can win without an entry that a majority stores, and replace it.
        That is Figure 8 of the Raft paper.
    check:
      - never: { time: running }
        else: Time was resumed, so the moves could not be repeated.
      - never: { node: turtle2, newer-than: turtle3 }
        unless: { violated: leader-completeness }
        else: turtle2 has received an entry of the leader's own term, so it will never vote for turtle3.
      - never: { node: turtle3, entry: report, replicas: 1 }
        unless: { violated: leader-completeness }
        else: turtle3 has received report, so no node has another entry at that index.
      - never: { deposed: turtle1 }
        unless: { entry: report, committed: at least 1 }
        else: turtle1 has lost its leadership before it committed report.
      - now: { violated: leader-completeness }
        else: No node has been elected without a committed entry.
    hints:
      - Which node has another entry at the index of report, and of which term?
      - Let turtle1 commit report, but keep its own no-op from turtle2.
      - Then crash turtle1, and let turtle3 time out.
    solve:
      - labctl time deliver --kind append
      - labctl time deliver --kind append-accepted
      - labctl kill turtle1
      - labctl time timeout turtle3
      - labctl time deliver --until-idle
    alternative:
      - labctl time deliver --to turtle2
      - labctl time deliver --to turtle1
      - labctl time drop --all
      - labctl time timeout turtle2
      - labctl time drop --all
      - labctl time timeout turtle3
      - labctl time deliver --among turtle2,turtle3 --until-idle
    wrong:
      - labctl time deliver --until-idle
    near-miss:
      # report is replaced, but it was never committed.
      - labctl time deliver --kind append
      - labctl time drop --all
      - labctl time timeout turtle2
      - labctl time drop --all
      - labctl time timeout turtle3
      - labctl time deliver --among turtle2,turtle3 --until-idle
  - name: rule-on
    repeat-moves: true
    question:
      ask: What is the leader waiting for?
      choices:
        - a third replica of report
        - a majority for its own no-op
        - an election timeout
    check:
      - once: { answered: a majority for its own no-op }
        else: Look at the last messages, and at the logs.
    hints:
      - The lab has stopped at the first move that went differently.
    solve:
      - answer: a majority for its own no-op
    alternative:
      - labctl time
      - answer: a majority for its own no-op
    wrong:
      - answer: a third replica of report
why: >-
  An entry of the leader's own term on a majority rules out every rival with an older last entry. Only then are the
  entries before it committed too.

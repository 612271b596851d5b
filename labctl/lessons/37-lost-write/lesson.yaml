title: Lose an acknowledged write
goal: You can show what the election restriction prevents.
track: Break Raft
needs: [turtled]
minutes: 15
crash-detection: timeout
after: replication
start:
  nodes: 3
  leader: turtle1
  settings: { election-timeout: 5000 } # no election by accident, even on a busy host
  then:
    - until: { logs: equal }
    - labctl time manual
    - labctl time deliver --until-idle
    - background: labctl ctl --endpoints {turtle1} put order paid
    - until: { entry: order, replicas: 1 }
  rule-off: election-restriction
steps:
  - name: break
    predict:
      ask: A new leader lacks an entry that a follower has, but does not know to be committed. What becomes of it?
      answers: [the leader fetches it, it stays at that follower, it is overwritten]
      right: it is overwritten
      because: >-
        A leader never fetches entries: it makes the other logs match its own. Only the election can therefore protect a
        committed entry. If the follower has learned of the commit, it keeps the entry and can never follow this leader.
        The write is lost in both cases, because the leader serves the clients without it.
    check:
      - never: { time: running }
        else: Time was resumed, so the moves could not be repeated.
      - now: { violated: leader-completeness }
        else: No node has been elected without a committed entry. If all three have order, undo, or put a new key.
    hints:
      - A write is acknowledged once two nodes have it. The third need not hear of it.
      - Without the restriction, a node that has the write votes for one that lacks it.
      - Crash the leader, and let the node without the write time out.
    solve:
      - labctl time deliver --among turtle1,turtle2 --kind append,append-accepted --until-idle
      - labctl kill turtle1
      - labctl time timeout turtle3
      - labctl time deliver --until-idle
    alternative:
      - labctl time drop --to turtle2
      - labctl time deliver --until-idle
      - labctl time drop --all
      - labctl time timeout turtle3
      - labctl time drop --all
      - labctl time timeout turtle2
      - labctl time deliver --among turtle2,turtle3 --until-idle
    wrong:
      - labctl time deliver --until-idle
      - labctl kill turtle1
      - labctl time timeout turtle3
      - labctl time deliver --until-idle
    near-miss:
      # The write is lost, but it was never acknowledged.
      - labctl time deliver --to turtle2
      - labctl time drop --all
      - labctl time timeout turtle2
      - labctl time drop --all
      - labctl time timeout turtle3
      - labctl time deliver --among turtle2,turtle3 --until-idle
  - name: rule-on
    repeat-moves: true
    question:
      ask: What does a voter compare?
      choices:
        - the commit indexes
        - the last entries of both logs
        - the ages of both nodes
    check:
      - once: { answered: the last entries of both logs }
        else: Look at the last messages, and at the logs.
    hints:
      - The lab has stopped at the first move that went differently.
    solve:
      - answer: the last entries of both logs
    alternative:
      - labctl time
      - answer: the last entries of both logs
    wrong:
      - answer: the commit indexes
why: >-
  A log is more up to date if its last entry has a higher term, or the same term and a higher index. Every majority of
  voters includes a node with each committed entry, and that node refuses a log that is less up to date. So every leader
  has all committed entries (Leader Completeness).

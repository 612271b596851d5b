title: "Final task: one write survives, and one is lost"
goal: You can decide the fate of an uncommitted entry, message by message, without instructions.
track: Raft step by step
needs: [turtled]
minutes: 12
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
    - background: labctl ctl --endpoints {turtle1} put first 1
    - until: { entry: first, replicas: 1 }
    - background: labctl ctl --endpoints {turtle1} put second 2
    - until: { entry: second, replicas: 1 }
steps:
  - name: decide
    predict:
      ask: Can an entry be committed although its leader never learned of a second replica?
      answers: ["yes", "no"]
      right: "yes"
      because: A later leader that has the entry commits it, together with the first entry of its own term.
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { entry: second, committed: at least 1 }
        else: second is committed, and can no longer be lost.
      - never: { entry: second, replicas: at least 2 }
        else: second is on a majority, so every future leader will have it.
      - never: { deposed: turtle1 }
        unless: { entry: first, replicas: at least 2 }
        else: turtle1 has lost its leadership before any follower had first.
      - never: { entry: first, in-transit: none }
        unless: { entry: first, replicas: at least 2 }
        else: Both appends of first are gone, and turtle1 would send first again only together with second.
      - now: { leader: not turtle1 }
        else: No other node has been elected.
      - now: { entry: first, committed: 3 }
        else: first is not committed at all three nodes.
      - now: { running: 3, entry: second, replicas: none }
        else: second is still in a log, or a node does not run.
    hints:
      - Each entry has its own AppendEntries to each follower. Which of them may arrive?
      - The next leader needs first, and must not have second.
      - A follower ignores an election while it trusts its leader. A timeout of its own ends that.
    solve:
      - labctl time deliver --to turtle2
      - labctl time drop --all
      - labctl time timeout turtle3
      - labctl time drop --all
      - labctl time timeout turtle2
      - labctl time deliver --among turtle2,turtle3 --until-idle
      - labctl time deliver --until-idle
    alternative:
      - labctl time deliver --to turtle2
      - labctl time deliver --to turtle3
      - labctl time deliver --kind append-accepted --all
      - labctl time drop --all
      - labctl time timeout turtle2
      - labctl time drop --all
      - labctl time timeout turtle3
      - labctl time deliver --until-idle
    wrong:
      - labctl time deliver --until-idle
    near-miss:
      # turtle1 has not heard of the new leader, and still has second.
      - labctl time deliver --to turtle2
      - labctl time drop --all
      - labctl time timeout turtle3
      - labctl time drop --all
      - labctl time timeout turtle2
      - labctl time deliver --among turtle2,turtle3 --until-idle
why: >-
  An entry survives if the next leader has it, whether or not its client was told OK. After a timeout a client cannot
  know whether its write took effect.

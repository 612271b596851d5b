title: An entry of an earlier term
track: Raft step by step
needs: [turtled]
goal: You can say when an entry of an earlier term is committed, and why.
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
steps:
  - name: conflict
    question:
      ask: Whose entry at that index has the highest term?
      choices: [turtle1, turtle2, turtle3]
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { deposed: turtle1 }
        else: This step needs turtle1 as the leader of the latest term.
      - once: { answered: turtle3 }
        else: Compare the terms of the entries, not those of the nodes.
    hints:
      - Each entry shows the term in which it was created. In a terminal, it is written as INDEX/TERM.
    solve:
      - labctl time
      - answer: turtle3
    alternative:
      - labctl time --json
      - answer: turtle3
    wrong:
      - answer: turtle1
  - name: majority
    predict:
      ask: The leader will know that two of three nodes have report. Does it commit the entry?
      answers: ["yes", "no"]
      right: "no"
      because: A leader counts replicas only for entries of its own term. The next step shows why.
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { entry: report, committed: at least 1 }
        else: An entry of the leader's own term has reached turtle2 and committed report.
      - never: { deposed: turtle1 }
        else: This step needs turtle1 as the leader of the latest term.
      - never: { node: turtle2, newer-than: turtle3 }
        else: turtle2 has received an entry of the leader's own term, so it will never vote for turtle3.
      - never: { node: turtle3, entry: report, replicas: 1 }
        else: turtle3 has received report, so no node has another entry at that index.
      - now: { entry: report, replicas: 2 }
        else: turtle2 does not have report yet.
      - now: { held: append }
        else: The leader has not received the acknowledgement.
    hints:
      - "Deliver exactly two messages: the append to turtle2, and its acknowledgement."
      - |
        These commands reach the goal:

        * `labctl time deliver --kind append`
        * `labctl time deliver --kind append-accepted`
    solve:
      - labctl time deliver --kind append
      - labctl time deliver --kind append-accepted
    alternative:
      - labctl time deliver --to turtle2
      - labctl time deliver --to turtle1
    wrong:
      - labctl time deliver --until-idle
    near-miss:
      # turtle2 has the entry, but the leader does not know that.
      - labctl time deliver --kind append
  - name: crash
    predict:
      ask: turtle3 lacks report. Does turtle2 vote for it?
      answers: ["yes", "no"]
      right: "yes"
      because: >-
        The last entry of turtle3 has a higher term than report, so its log is more up to date. It wins and
        replaces report. Had turtle1 acknowledged the write, an acknowledged write would now be lost.
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { entry: report, committed: at least 1 }
        else: An entry of the leader's own term has reached turtle2 and committed report.
      - never: { node: turtle2, newer-than: turtle3 }
        else: turtle2 has received an entry of the leader's own term, so it will never vote for turtle3.
      - never: { node: turtle3, entry: report, replicas: 1 }
        else: turtle3 has received report, so no node has another entry at that index.
      - now: { leader: turtle3 }
        else: turtle3 has not been elected.
      - now: { node: turtle2, entry: report, replicas: none }
        else: turtle2 still has report.
    hints:
      - >-
        Let turtle3 time out, and deliver every message. A follower ignores an election until it has not heard its
        leader for an election timeout. After a crash, that time passes for both followers together.
      - |
        These commands reach the goal:

        * `labctl kill turtle1`
        * `labctl time timeout turtle3`
        * `labctl time deliver --until-idle`
    solve:
      - labctl kill turtle1
      - labctl time timeout turtle3
      - labctl time deliver --until-idle
    alternative:
      - labctl time drop --all
      - labctl time timeout turtle2
      - labctl time drop --all
      - labctl time timeout turtle3
      - labctl time deliver --among turtle2,turtle3 --until-idle
    wrong:
      - labctl time timeout turtle3
      - labctl time deliver --among turtle2,turtle3 --until-idle
    near-miss:
      # turtle3 wins, but replicates nothing.
      - labctl time drop --all
      - labctl time timeout turtle2
      - labctl time drop --all
      - labctl time timeout turtle3
      - labctl time deliver --among turtle2,turtle3 --kind pre-vote,pre-vote-granted,vote,vote-granted --until-idle
  - name: own-term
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
        - labctl time deliver --kind append
        - labctl time deliver --kind append-accepted
    predict:
      ask: The empty entry reaches a majority. By how many entries does the commit index advance?
      answers: [none, one, two]
      right: two
      because: The empty entry is committed by counting replicas, and that commits every entry before it.
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { deposed: turtle1 }
        else: This step needs turtle1 as the leader of the latest term.
      - now: { node: turtle1, entry: report, committed: 1 }
        else: turtle1 does not know of a majority for an entry of its own term.
    hints:
      - Deliver the append to turtle2, and watch the leader's commit index when the acknowledgement arrives.
      - |
        These commands reach the goal:

        * `labctl time deliver --kind append`
        * `labctl time deliver --kind append-accepted`
    solve:
      - labctl time deliver --kind append
      - labctl time deliver --kind append-accepted
    alternative:
      - labctl time deliver --among turtle1,turtle2 --until-idle
    wrong:
      - labctl time deliver --kind append
    near-miss:
      # The acknowledgement is lost.
      - labctl time deliver --kind append
      - labctl time drop --kind append-accepted
  - name: second-crash
    predict:
      ask: Does turtle2 support turtle3 this time?
      answers: ["yes", "no"]
      right: "no"
      because: Its own last term is higher now. Only a node that has report can be elected.
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { node: turtle2, newer-than: not turtle3 }
        unless: { node: turtle2, held: pre-vote-refused }
        else: The log of turtle3 has caught up, so turtle2 has no reason to refuse it.
      - once: { node: turtle2, held: pre-vote-refused }
        else: No response of turtle2 was seen. Let turtle3 time out, and deliver only its pre-vote.
    hints:
      - >-
        A follower ignores an election until it has not heard its leader for an election timeout. After a crash, that
        time passes for both followers together.
      - |
        These commands reach the goal:

        * `labctl kill turtle1`
        * `labctl time timeout turtle3`
        * `labctl time deliver --kind pre-vote`
    solve:
      - labctl kill turtle1
      - labctl time timeout turtle3
      - labctl time deliver --kind pre-vote
    alternative:
      - labctl time timeout turtle2 turtle3
      - labctl time deliver --from turtle3 --to turtle2
    wrong:
      - labctl time timeout turtle3
      - labctl time deliver --among turtle2,turtle3 --until-idle
    near-miss:
      # turtle2 has lately heard turtle1, and does not respond.
      - labctl time timeout turtle3
      - labctl time deliver --kind pre-vote --to turtle2
why: >-
  An entry of an earlier term can be replaced although a majority stores it. It is safe once an entry of the
  leader's own term is on a majority. That is one reason why each new leader, in etcd too, appends an empty
  entry at once.

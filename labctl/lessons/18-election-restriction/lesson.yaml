title: Who may become leader
track: Raft step by step
needs: [turtled]
goal: You can explain why a new leader always has every committed entry.
minutes: 10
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
    # Commit a write without turtle3, and without telling turtle2 that it is committed.
    - background: labctl ctl --endpoints {turtle1} put order paid
    - until: { entry: order, replicas: 1 }
    - labctl time deliver --among turtle1,turtle2 --kind append,append-accepted --until-idle
    - until: { entry: order, committed: 1 }
    - labctl time drop --all
    - labctl kill turtle1
steps:
  - name: logs
    question:
      ask: Which node lacks the entry?
      choices: [turtle2, turtle3]
    check:
      - never: { time: running }
        else: Time was resumed.
      - once: { answered: turtle3 }
        else: Look for `order` in both logs.
    hints:
      - Look at the last entry of each log.
    solve:
      - labctl time
      - answer: turtle3
    alternative:
      - labctl time --json
      - answer: turtle3
    wrong:
      - answer: turtle2
  - name: request
    predict:
      ask: turtle2 does not know that its last entry is committed. Does it support turtle3?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        A node refuses a log that is less up to date than its own: one with a lower last term, or with the same
        last term and a lower last index. The commit index plays no part. This is the election restriction.
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { leader: any }
        else: A leader was elected before turtle3 had asked.
      - once: { node: turtle2, held: pre-vote-refused }
        else: No response of turtle2 was seen. Let turtle3 time out, and deliver only its pre-vote.
    hints:
      - Let turtle3 time out, and deliver only its pre-vote.
      - |
        These commands reach the goal:

        * `labctl time timeout turtle3`
        * `labctl time deliver --kind pre-vote`
    solve:
      - labctl time timeout turtle3
      - labctl time deliver --kind pre-vote
    alternative:
      - labctl time timeout turtle2
      - labctl time drop --all
      - labctl time timeout turtle3
      - labctl time deliver --to turtle2 --all
    wrong:
      - labctl time timeout turtle3
      - labctl time drop --all
    near-miss:
      # The wrong node asks.
      - labctl time timeout turtle2
      - labctl time deliver --kind pre-vote
  - name: election
    predict:
      ask: Can a node with an incomplete log vote?
      answers: ["yes", "no"]
      right: "yes"
      because: The restriction is about whom a node votes for. turtle2 is at least as up to date as turtle3.
    check:
      - never: { time: running }
        else: Time was resumed.
      - now: { leader: turtle2 }
        else: turtle2 has not been elected.
    hints:
      - turtle3 cannot win, but it can vote.
      - |
        These commands reach the goal:

        * `labctl time timeout turtle2`
        * `labctl time deliver --kind pre-vote,pre-vote-granted,vote,vote-granted --until-idle`
    solve:
      - labctl time timeout turtle2
      - labctl time deliver --kind pre-vote,pre-vote-granted,vote,vote-granted --until-idle
    alternative:
      - labctl time timeout turtle3 turtle2
      - labctl time deliver --kind pre-vote,pre-vote-granted,vote,vote-granted --until-idle
    wrong:
      - labctl time drop --all
      - labctl time timeout turtle3
      - labctl time deliver --until-idle
    near-miss:
      # turtle2 wins only the pre-vote.
      - labctl time timeout turtle2
      - labctl time deliver --kind pre-vote,pre-vote-granted --until-idle
  - name: survives
    check:
      - now: { node: turtle3, entry: order, committed: 1 }
        else: turtle3 has not committed the entry yet.
    hints:
      - The first append is refused, so it takes more than one round.
      - |
        These commands reach the goal:

        * `labctl time deliver --until-idle`
        * `labctl ctl --endpoints {turtle3} get order --consistency=s`
    solve:
      - labctl time deliver --until-idle
      - labctl ctl --endpoints {turtle3} get order --consistency=s
    alternative:
      - labctl time normal
      - etcdctl --endpoints {turtle3} --command-timeout 10m get order
    wrong:
      - labctl time deliver --all
    near-miss:
      # turtle3 stores the entry, but does not learn of the commit.
      - labctl time deliver --kind append,append-refused --until-idle
why: >-
  A committed entry is on a majority, and a candidate needs the votes of a majority. At least one node is in
  both, and refuses a log that is less up to date. This is why a member that lost its disk must not vote again
  under its old ID.

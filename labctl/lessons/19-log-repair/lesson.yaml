title: A deposed leader and its log
track: Raft step by step
needs: [turtled]
goal: You can explain what becomes of a stale leader, and of the entries that only it has.
minutes: 10
crash-detection: timeout
after: election-restriction
start:
  nodes: 3
  leader: turtle1
  settings: { election-timeout: 5000 } # no election by accident, even on a busy host
  then:
    - until: { logs: equal }
    - labctl time manual
    - labctl time deliver --until-idle
    # turtle1 appends an entry; its appends stay held.
    - background: labctl ctl --endpoints {turtle1} put draft unconfirmed
    - until: { entry: draft, replicas: 1 }
    # Two further terms pass without turtle1.
    - labctl time timeout turtle3
    - labctl time drop --from turtle3 --all
    - labctl time timeout turtle2
    - labctl time deliver --among turtle2,turtle3 --until-idle
    - labctl time drop --to turtle1 --all
    - background: labctl ctl --endpoints {turtle2} move-leader {turtle3.id}
    - until: { held: take-over }
    - labctl time deliver --among turtle2,turtle3 --until-idle
    - labctl time drop --kind vote --all
    - until: { leader: turtle3 }
steps:
  - name: two-leaders
    question:
      ask: Two nodes claim to lead. Which of them can still commit?
      choices: [turtle1, turtle2, turtle3]
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { deposed: turtle3 }
        else: This step needs turtle3 as the leader of the latest term.
      - once: { answered: "{leader.name}" }
        else: Compare their terms with the term of the follower.
    hints:
      - A node accepts no entries from a term below its own.
    solve:
      - labctl time
      - answer: "{leader.name}"
    alternative:
      - labctl status
      - answer: "{leader.name}"
    wrong:
      - answer: turtle1
  - name: late-append
    predict:
      ask: What does turtle2 do with the late append?
      answers: [it stores the entry, it responds with its higher term]
      right: it responds with its higher term
      because: >-
        It rejects the entry. turtle1 sees the higher term and becomes a follower. With time running, it would
        also have stepped down for lack of responses (CheckQuorum).
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { deposed: turtle3 }
        else: This step needs turtle3 as the leader of the latest term.
      - now: { node: turtle1, role: follower }
        else: turtle1 has not seen a higher term yet.
    hints:
      - >-
        turtle1 learns nothing until a message reaches it. turtled responds with a `heartbeat-answer`, and etcd with an
        append response; only the term in it matters.
      - |
        These commands reach the goal:

        * `labctl time deliver --from turtle1 --to turtle2`
        * `labctl time deliver --from turtle2 --to turtle1`
    solve:
      - labctl time deliver --from turtle1 --to turtle2
      - labctl time deliver --from turtle2 --to turtle1
    alternative:
      - labctl time deliver --among turtle1,turtle2 --until-idle
    wrong:
      - labctl time deliver --from turtle1 --to turtle3
      - labctl time drop --kind heartbeat-answer
    near-miss:
      # The response is still held.
      - labctl time deliver --from turtle1 --to turtle2
  - name: next-index
    predict:
      ask: turtle1 has an entry at prevLogIndex. Does it accept the append?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        The term of that entry differs. The leader lowers nextIndex and tries again. The basic algorithm goes
        back one entry at a time; etcd and turtled use a hint in the response to skip many.
    question:
      ask: What is the leader's nextIndex for turtle1 after the response?
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { node: turtle1, entry: draft, replicas: none }
        else: The log was repaired before you answered.
      - never: { deposed: turtle3 }
        else: This step needs turtle3 as the leader of the latest term.
      - now: { node: turtle1, is: healthy }
        else: turtle1 has not received the append of turtle3.
      - now: { held: not append-refused }
        else: The leader has not received the response.
      - once: { answered: "{turtle1.last-index}" }
        else: Look up the leader's nextIndex for turtle1.
    hints:
      - The leader has a nextIndex and a matchIndex for each follower. In a terminal, `labctl time` prints them.
    solve:
      - labctl time deliver --from turtle3 --kind append
      - labctl time deliver --from turtle1 --to turtle3 --all
      - answer: "{turtle1.last-index}"
    alternative:
      - labctl time deliver --to turtle1 --all
      - labctl time deliver --to turtle3 --all
      - answer: "{turtle1.last-index}"
    wrong:
      - answer: "{turtle3.last-index}"
  - name: repair
    predict:
      ask: What happens to the entry of turtle1?
      answers: [it moves to the end of the log, it is deleted, the leader adopts it]
      right: it is deleted
      because: >-
        A follower deletes a conflicting entry and all after it, and stores the leader's. The entry was never
        committed, so no client was told OK.
    check:
      - once: { node: turtle1, entry: draft, replicas: none }
        else: turtle1 still has its conflicting entry.
    hints:
      - If you dropped the append, `labctl time next` makes the leader send it again.
      - |
        This command reaches the goal:

        * `labctl time deliver --to turtle1 --kind append`
    solve:
      - labctl time deliver --to turtle1 --kind append
    alternative:
      - labctl time next
      - labctl time deliver --to turtle1 --all
    wrong:
      - labctl time drop --all
    near-miss:
      # turtle1 hears the leader, but gets no entries.
      - labctl time next
      - labctl time deliver --kind heartbeat --all
why: >-
  A leader never changes its own entries; followers make their logs match it. Only uncommitted entries are
  replaced. A client that timed out cannot tell whether its entry was replaced or committed, so it must check
  before it retries.

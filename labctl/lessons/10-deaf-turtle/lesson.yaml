title: The turtle that cannot hear
goal: You can recognize a one-way partition, and say what pre-vote is for.
track: Failures and consistency
minutes: 10
crash-detection: timeout
after: lonely-leader
start: { engine: etcd, nodes: 3, leader: turtle1 }
steps:
  - name: deaf
    predict:
      ask: turtle3 no longer receives heartbeats. What does it do?
      answers: [it waits, it calls one election, it calls one election after the other]
      right: it calls one election after the other
      because: >-
        Its election timeout expires, so it becomes a candidate in a new term. It receives no votes and
        retries, so its term keeps rising. The others ignore it while they receive the leader's
        heartbeats.
    check:
      - now: { node: turtle3, is: cut-in }
        else: turtle3 should send messages, but receive none.
      - once: { node: turtle3, logged: became candidate, is: cut-in }
        else: Wait some seconds, then read what turtle3 is doing, with `labctl logs turtle3 --tail 10`.
    hints:
      - Look for lines with "became candidate at term". `labctl status` does not show that term, since etcd reports the term of its last entry there.
    solve:
      - labctl fault add isolate turtle3 --one-way in
      - until: { node: turtle3, is: not healthy }
      - labctl logs turtle3 --tail 10
    alternative:
      - labctl fault add partition turtle1,turtle2 / turtle3 --one-way out
    wrong: [labctl fault add isolate turtle3 --one-way out]
    undo: [labctl fault heal --all]
  - name: repair
    predict:
      ask: The partition is healed. What happens to the leader, which has worked well all along?
      answers: [nothing, it steps down]
      right: it steps down
      because: >-
        turtle3 answers the next heartbeat with its high term, and a leader that sees a higher term must
        step down. Writes stop until the election is over. The same turtle may well win it, but the
        repair has caused the outage.
    check:
      - now: { cut-links: none }
        else: turtle3 is still partitioned.
      - now: { healthy: 3, term: higher }
        else: There has been no election yet. Give it a few seconds.
    hints:
      - Compare the column TERM before and after `labctl fault heal --all`.
    solve:
      - labctl fault heal --all
    alternative: [labctl fault heal 2]
    wrong:
      - etcdctl --endpoints {turtle1} move-leader {turtle2.id}
  - name: ask-first
    start: { nodes: 3, leader: turtle1 }
    predict:
      ask: The same fault and the same repair, with pre-vote. Is there an election?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        turtle3 keeps starting pre-votes, and never receives a grant. So its term stays as it was, and
        it comes back as a plain follower.
    check:
      - once: { node: turtle3, is: cut-in, healthy: 2 }
        else: turtle3 has not been seen without a leader. Inject the fault, wait some seconds, and check again.
      - now: { cut-links: none, healthy: 3 }
        else: turtle3 is not back yet. Heal the fault.
      - now: { term: same }
        else: There was an election, which this fault does not cause. Was a turtle killed, or the machine very busy? `labctl lesson next` continues anyway.
    hints:
      - Keep the fault until `labctl status` says "no leader" for turtle3.
    solve:
      - labctl fault add isolate turtle3 --one-way in
      - until: { node: turtle3, is: not healthy }
      - labctl fault heal --all
    alternative:
      - labctl fault add partition turtle3 / rest --one-way in
      - until: { node: turtle3, is: not healthy }
      - labctl fault heal --all
    wrong:
      - labctl pause turtle3
      - labctl resume turtle3
why: >-
  Links can fail in one direction only, and a member that comes back can do more harm than one that is
  away. Pre-vote keeps it from disrupting a healthy leader. turtled always uses pre-vote, and etcd does
  since 3.5; for etcd 3.4, set `--pre-vote`.

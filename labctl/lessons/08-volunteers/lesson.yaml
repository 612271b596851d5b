title: A cluster that keeps its own size
goal: You can let a cluster choose, replace and remove its members by itself.
track: Cluster formation
needs: [turtled, local]
minutes: 12
crash-detection: timeout
after: prune
start:
  relay: none
  waiting:
    turtle1: { hostname: turtle1, client-urls: "{turtle1}", server-urls: "{turtle1.peer}", auto-lease: 5s, auto-settle: 2s, auto: true, ideal-cluster-size: 3 }
    turtle2: { hostname: turtle2, client-urls: "{turtle2}", server-urls: "{turtle2.peer}", auto-lease: 5s, auto-settle: 2s, seeds: "{turtle1}" }
    turtle3: { hostname: turtle3, client-urls: "{turtle3}", server-urls: "{turtle3.peer}", auto-lease: 5s, auto-settle: 2s, seeds: "{turtle1}" }
    turtle4: { hostname: turtle4, client-urls: "{turtle4}", server-urls: "{turtle4.peer}", auto-lease: 5s, auto-settle: 2s, seeds: "{turtle1}" }
    turtle5: { hostname: turtle5, client-urls: "{turtle5}", server-urls: "{turtle5.peer}", auto-lease: 5s, auto-settle: 2s, seeds: "{turtle1}" }
  then:
    - labctl start turtle1
    - labctl ctl --endpoints {turtle1} put greeting hello
    - labctl start turtle2 turtle3
    - until: { voters: 3 }
    - fails: labctl start turtle4 turtle5 --timeout 1
steps:
  - name: successor
    predict:
      ask: A member dies. Who decides which of the two volunteers takes its place?
      answers: [the volunteer that notices first, the leader, you]
      right: the leader
      because: >-
        The leader nominates one by writing a key. That goes through the Raft log like any write, so all
        agree on it, and two hosts never take the same place.
    check:
      - once: { node: turtle3, is: stopped }
        else: turtle3 still runs. Kill it.
      - now: { node: turtle3, is: not member, voters: 3, healthy: 3 }
        else: turtle3 has not been replaced yet. Give it ten seconds, and watch `labctl auto status`.
    hints:
      - A host counts as gone after five seconds without contact. `labctl auto explain` says what the leader waits for.
    solve:
      - labctl kill turtle3
      - until: { node: turtle3, is: not member, voters: 3, healthy: 3 }
      - labctl auto history
    alternative: [labctl stop turtle3]
    wrong: [labctl auto pause]
    undo: [labctl auto resume]
  - name: five
    predict:
      ask: You ask for five members, and four hosts are alive. What does the leader do?
      answers: [it refuses, it takes four and waits for a fifth, it stays at three until there are five]
      right: it takes four and waits for a fifth
      because: The size is desired state. The leader keeps comparing it with the actual membership, and makes one safe change at a time. This is called reconciliation.
    check:
      - now: { voters: 5, healthy: 5 }
        else: There are not five healthy voters. Is the size 5, and turtle3 running again? `labctl auto explain` says what the leader waits for.
    hints:
      - "`labctl start turtle3` brings the fifth host back. It volunteers like any new host."
    solve:
      - labctl auto size 5
      - until: { voters: 4 }
      - labctl auto explain
      - labctl start turtle3
    alternative:
      - labctl auto size 7
      - labctl start turtle3
    wrong:
      - labctl auto size 5
      - until: { voters: 4 }
  - name: three
    predict:
      ask: The cluster shrinks to three. What becomes of the two hosts that it removes?
      answers: [they exit, they go on as clients and volunteers]
      right: they go on as clients and volunteers
      because: They stop their server and wait for the next nomination. That is how a hundred hosts share a cluster of five.
    question: { ask: "What is the value of greeting?", choices: [hello, it is gone] }
    check:
      - now: { members: 3, healthy: 3 }
        else: The cluster is not back at three members. They leave one at a time, some seconds apart.
      - once: { answered: hello }
        else: Read greeting, and give its value.
    hints:
      - "`labctl auto size 3`, then `labctl auto status` until it says 3 of 3."
    solve:
      - labctl auto size 3
      - until: { members: 3, healthy: 3 }
      - labctl ctl get greeting
      - answer: hello
    alternative:
      - labctl auto size 3 --endpoints {follower}
      - until: { members: 3, healthy: 3 }
      - etcdctl --endpoints {leader} get greeting
      - answer: hello
    wrong:
      - labctl auto size 4
      - answer: hello
why: >-
  Hosts volunteer and the leader nominates, both through the Raft log. Choose the size with care: at a
  size of 1 the only member has all the data, and when it dies no leader is left to nominate a
  successor.
  This track ends with a task without commands: `labctl lesson start formation-final`.

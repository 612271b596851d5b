title: "Final task: the smallest cluster that still writes"
goal: You can run a cluster at the edge of its quorum, and bring it back, without instructions.
track: Basics
minutes: 8
crash-detection: timeout
after: quorum
start: { nodes: 5, leader: turtle1 }
steps:
  - name: edge
    predict:
      ask: How many of the five turtles have to run for a write?
      answers: [two, three, four]
      right: three
      because: A quorum is a majority of all members, whether they run or not.
    check:
      - once: { node: turtle1, is: not running, running: 3 }
        else: As few turtles as possible should run, and turtle1 must not be among them.
      - once: { request: put, key: survivor, result: ok, node: turtle1, is: not running, running: 3 }
        else: The key survivor was not written while only those ran.
      - later: { request: get, key: survivor, result: ok, at: turtle1 }
        else: turtle1 has not returned the key since then.
    hints:
      - Which turtle leads, and how many make a majority?
      - After the leader has stopped, the others need a moment for an election.
      - A client can be sent to one turtle, by its endpoint.
    solve:
      - labctl stop turtle1 turtle2
      - until: { healthy: 3 }
      - labctl ctl put survivor yes
      - labctl start turtle1
      - labctl ctl --endpoints {turtle1} get survivor
    alternative:
      - labctl pause turtle1
      - labctl kill turtle5
      - until: { healthy: 3 }
      - etcdctl --endpoints {turtle3} put survivor again
      - labctl resume turtle1
      - etcdctl --endpoints {turtle1} get s --prefix
    wrong:
      - labctl stop turtle1
      - until: { healthy: 4 }
      - etcdctl --endpoints {turtle3} put survivor early
      - labctl start turtle1
      - etcdctl --endpoints {turtle1} get survivor
    near-miss:
      # turtle1 is among the three.
      - labctl kill turtle4 turtle5
      - labctl ctl --endpoints {turtle1} put survivor yes
      - labctl ctl --endpoints {turtle1} get survivor
why: A majority can write without the others, and a member that returns catches up before it serves a read.

title: "Final task: two answers for one key"
goal: You can cause a stale read on purpose, and end it, without instructions.
track: Failures and consistency
minutes: 10
crash-detection: timeout
after: lost-majority
start:
  nodes: 3
  leader: turtle1
  keys: { color: green }
  then:
    - until: { logs: equal }
steps:
  - name: stale
    predict:
      ask: Which kind of read can return an outdated value?
      answers: [a linearizable one, a serializable one, both]
      right: a serializable one
      because: It uses the local store without asking a quorum. A linearizable read at a cut-off member fails.
    check:
      - never: { running: at most 2 }
        else: A process was stopped or paused.
      - once: { request: put, key: color, result: ok, value: blue }
        else: The majority has not acknowledged a change of color to blue.
      - later: { request: get, key: color, at: turtle1, result: ok, value: blue, node: turtle1, local-value: green }
        else: turtle1 has not returned green since then. If it has blue already, put green and begin again.
      - now: { faults: none, logs: equal }
        else: Now let all three agree again.
    hints:
      - turtle1 must keep running, but hear nothing.
      - The others can write once they have a new leader.
      - By default a read needs a quorum. There is a kind that does not.
    solve:
      - labctl fault add isolate turtle1
      - until: { leader: not turtle1 }
      - etcdctl --endpoints {turtle2} put color blue
      - etcdctl --endpoints {turtle1} get color --consistency=s
      - labctl fault heal --all
    alternative:
      - labctl fault add isolate turtle1 --one-way in
      - until: { leader: not turtle1 }
      - labctl ctl --endpoints {turtle3} put color blue
      - labctl ctl --endpoints {turtle1} get c --prefix --consistency s
      - labctl fault heal --all
    wrong:
      - labctl fault add isolate turtle1
      - etcdctl --endpoints {turtle1} get color --consistency=s
      - labctl fault heal --all
    undo:
      - until: { logs: equal }
    near-miss:
      # turtle1 is cut off only after it has blue.
      - labctl ctl --endpoints {turtle1} put color blue
      - until: { key: color, local-value: blue }
      - labctl fault add isolate turtle1
      - until: { leader: not turtle1 }
      - labctl ctl --endpoints {turtle1} get color --consistency=s
      - labctl fault heal --all
      - until: { logs: equal }
why: A member cannot know what it has missed. Only a read that asks a quorum is sure to be current.

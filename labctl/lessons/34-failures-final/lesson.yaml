title: "Final task: two answers for one key"
goal: You can cause a stale read on purpose, and end it, without instructions.
track: Failures and consistency
minutes: 10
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
      - once: { key: color, value: blue, node: turtle1, is: isolated, running: 3 }
        else: The majority has not changed color to blue while turtle1 could not learn of it.
      - later: { request: get, key: color, at: turtle1, result: ok, node: turtle1, is: isolated }
        else: turtle1 has not returned its old value since then.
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
      - labctl fault add partition turtle1 / turtle2,turtle3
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
why: A member cannot know what it has missed. Only a read that asks a quorum is sure to be current.

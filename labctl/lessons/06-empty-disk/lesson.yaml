title: The same name, an empty disk
goal: You can bring back a member that has lost its disk, and choose among prepare, add, replace and prune.
track: Cluster formation
minutes: 10
crash-detection: timeout
after: the-fourth
start:
  nodes: 3
  leader: turtle1
  keys: { greeting: hello }
  then: [labctl fault add wipe turtle3]
steps:
  - name: stranger
    predict:
      ask: turtle3 starts with its old name, address and settings, and an empty disk. What happens?
      answers: [it copies the data from the others, it is refused, it wipes the others]
      right: it is refused
      because: >-
        Raft requires a member to keep its term, vote and log on disk. Without them it could vote twice
        in one election, or help to elect a leader that lacks your data.
    check:
      - once: { node: turtle3, logged: already been bootstrapped }
        else: turtle3 has not tried to start as it is.
      - never: { node: turtle3, is: not member, leader: any }
        else: turtle3 was removed, but the next step needs its old member entry.
    hints:
      - "`labctl start turtle3`"
    solve:
      - fails: labctl start turtle3
    alternative:
      - fails: labctl start
    wrong:
      - etcdctl --endpoints {turtle1} member remove {turtle3.id}
  - name: four-ways
    predict:
      ask: The cluster may have three members, and lists three. Which strategy is made for turtle3?
      answers: [prepare, add, replace, prune]
      right: replace
      because: >-
        It removes only the node's old member entry. prune also works, but would also remove every other
        member that seems dead. add removes nothing, so the cluster stays full. prepare finds no entry
        that was added in advance.
    question:
      ask: Which member ID would the strategy replace remove?
      choices: ["{turtle2.id}", "{turtle3.id}", "{turtle1.id}", none]
    check:
      - once: { answered: "{turtle3.id}" }
        else: Name the ID that the plan of replace removes.
    hints:
      - Type the long command four times, and change only its last word. The arrow-up key brings it back.
    solve:
      - fails: labctl join --dry-run --explain --dead-after 1s --cluster-size 3 --name turtle3 --seeds {turtle1} --initial-advertise-peer-urls {turtle3.peer} --join-strategy prepare
      - fails: labctl join --dry-run --explain --dead-after 1s --cluster-size 3 --name turtle3 --seeds {turtle1} --initial-advertise-peer-urls {turtle3.peer} --join-strategy add
      - labctl join --dry-run --explain --dead-after 1s --cluster-size 3 --name turtle3 --seeds {turtle1} --initial-advertise-peer-urls {turtle3.peer} --join-strategy replace
      - labctl join --dry-run --explain --dead-after 1s --cluster-size 3 --name turtle3 --seeds {turtle1} --initial-advertise-peer-urls {turtle3.peer} --join-strategy prune
      - answer: "{turtle3.id}"
    alternative:
      - etcdctl --endpoints {turtle1} member list
      - answer: "{turtle3.id}"
    wrong: [answer: none]
  - name: new-life
    predict:
      ask: Will turtle3 have its old member ID afterwards?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        The old member is removed permanently. Raft identifies members by ID, so the new one inherits no votes or log
        entries.
    check:
      - now: { node: turtle3, is: new }
        else: turtle3 is still listed under its old ID. Replace it.
      - now: { voters: 3, healthy: 3 }
        else: There are not three healthy voters yet.
    hints:
      - "`labctl replace` takes the name of the node."
      - |
        These commands reach the goal:

        * `labctl ctl member list`
        * `labctl replace turtle3`
        * `labctl ctl member list`
    solve:
      - labctl ctl member list
      - labctl replace turtle3
      - labctl ctl member list
    alternative:
      - etcdctl --endpoints {turtle1} member remove {turtle3.id}
      - labctl replace turtle3
    wrong:
      - etcdctl --endpoints {turtle1} member update {turtle3.id} --peer-urls {turtle3.peer}
    near-miss:
      # The old member is gone, but no new one has joined.
      - labctl ctl --endpoints {turtle1} member remove {turtle3.id}
why: >-
  A member's identity is in its data directory, not in its name or address. Keep that directory on a
  persistent volume. If it is lost, remove the old member first, then add a new one.

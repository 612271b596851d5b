title: The last survivor
goal: You can bring a cluster back from one survivor, and say what that may cost.
track: Failures and consistency
minutes: 10
crash-detection: timeout
hide-causes: true
after: slow-disk
start:
  nodes: 3
  leader: turtle1
  keys: { before: safe }
  then:
    - until: { logs: equal }
    - labctl fault add isolate turtle3
    - labctl ctl --endpoints {turtle1} put last acknowledged
    - labctl fault add wipe turtle1,turtle2 --force
steps:
  - name: remove
    predict:
      ask: Can you remove the two lost members, so that turtle3 is a majority again?
      answers: ["yes", "no"]
      right: "no"
      because: A membership change goes through the Raft log, so it needs the lost quorum. Otherwise any partitioned minority could declare itself the cluster.
    check:
      - once: { request: member remove, at: turtle3, members: 3 }
        else: turtle3 has not been asked to remove a member. `member remove` takes an ID, not a name.
    hints:
      - "Without a quorum, `labctl status` still shows the IDs. That of turtle1 is {turtle1.id}."
    solve:
      - fails: labctl ctl --endpoints {turtle3} member remove {turtle1.id}
    alternative:
      - fails: etcdctl --endpoints {turtle3} member remove {turtle2.id}
    wrong:
      - fails: etcdctl --endpoints {turtle3} member remove turtle1
  - name: force
    predict:
      ask: The keys before and last were both acknowledged. Will both be there?
      answers: [certainly, there is no guarantee]
      right: there is no guarantee
      because: >-
        An acknowledged write is on a majority of disks, and this survivor need not be among them. Here
        turtle3 was isolated when last was written. The key is gone, and nothing in the cluster shows
        that it ever existed.
    check:
      - now: { voters: 1, healthy: 1 }
        else: turtle3 is not a single-member cluster yet. Stop it, and start it with `--force-new-cluster`.
      - once: { request: get, key: before, result: ok, voters: 1 }
        else: Read the key before.
      - once: { request: get, key: last, result: ok, voters: 1 }
        else: Read the key last, too.
    hints:
      - Stop it first. `labctl start NODE` takes the flag, and `get` prints nothing at all for a key that is not there.
      - |
        These commands reach the goal:

        * `labctl stop turtle3`
        * `labctl start turtle3 --force-new-cluster`
        * `labctl ctl get before`
        * `labctl ctl get last`
    solve:
      - labctl stop turtle3
      - labctl start turtle3 --force-new-cluster
      - labctl ctl get before
      - labctl ctl get last
    alternative:
      # Not `kill`: etcd 3.4 would then drop the key from its log, and new members would lack it.
      - labctl stop
      - labctl start turtle3 --force-new-cluster
      - etcdctl --endpoints {turtle3} get "" --prefix
    wrong:
      - etcdctl --endpoints {turtle3} get "" --prefix --consistency s
    near-miss:
      # The cluster is back, but nobody has looked at what it has lost.
      - labctl stop turtle3
      - labctl start turtle3 --force-new-cluster
      - labctl ctl get before
  - name: grow
    before: [labctl fault heal isolate turtle3]
    check:
      - now: { voters: 3, healthy: 3, clusters: 1 }
        else: There are not three healthy voters yet. Add turtle1, then turtle2.
      - now: { key: before, value: safe }
        else: The key before is gone. `labctl lesson retry` begins again.
    hints:
      - Take one machine at a time. Add it as a learner, start it, and promote it by its new ID.
      - If the cluster answers `unhealthy cluster`, wait five seconds and try again.
      - A node that was started before it was added has an old member ID. `labctl fault add wipe NODE --force` empties its disk.
    solve:
      - labctl ctl --endpoints {turtle3} member add turtle1 --learner --peer-urls {turtle1.peer}
      - labctl start turtle1
      - labctl ctl --endpoints {turtle3} member promote {turtle1.id}
      - labctl ctl --endpoints {turtle3} member add turtle2 --learner --peer-urls {turtle2.peer}
      - labctl start turtle2
      - labctl ctl --endpoints {turtle3} member promote {turtle2.id}
    alternative:
      - labctl replace turtle2
      - labctl add turtle4
    wrong:
      - etcdctl --endpoints {turtle3} member add turtle1 --learner --peer-urls {turtle1.peer}
    undo:
      - etcdctl --endpoints {turtle3} member remove {turtle1.id}
    near-miss:
      # Two voters still tolerate no failure.
      - labctl replace turtle1
why: >-
  `--force-new-cluster` bypasses the quorum, and with it Raft's guarantee that committed writes are
  durable. Use it only when the others are lost permanently, on the survivor with the newest data, and
  once. Never let the lost members come back with their old disks: you would have two diverging
  clusters, a split brain. The other way out is `etcdutl snapshot restore`, from a backup or, with etcd,
  from the survivor's own `member/snap/db`.

title: The last survivor
goal: You can bring a cluster back from one survivor, and say what that may cost.
minutes: 10
after: slow-disk
start:
  nodes: 3
  leader: turtle1
  keys: { before: safe }
  then:
    - until: { logs: equal }
    - labctl fault add isolate turtle3
    - labctl ctl --endpoints {turtle1} put last acknowledged
    - labctl kill turtle3
    - labctl fault add wipe turtle1,turtle2 --force
    - labctl fault heal 1
    - labctl start turtle3
steps:
  - name: stuck
    predict:
      ask: Can you remove the two lost members, so that turtle3 is a majority again?
      answers: ["yes", "no"]
      right: "no"
      because: A membership change goes through the Raft log, so it needs the lost quorum. Otherwise any partitioned minority could declare itself the cluster.
    check:
      - once: { ran: ctl member remove, exit: not 0 }
        else: Try to remove one of the lost members.
    hints:
      - "`labctl ctl --endpoints {turtle3} member remove {turtle1.id}`"
    solve:
      - fails: labctl ctl --endpoints {turtle3} --command-timeout 2s member remove {turtle1.id}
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
      - once: { read: before, answer: safe, voters: 1 }
        else: Read the key before.
      - once: { read: last, exit: 0, voters: 1 }
        else: Read the key last, too.
    hints:
      - "`get` prints nothing at all for a key that is not there."
    solve:
      - labctl stop turtle3
      - labctl start turtle3 --force-new-cluster
      - labctl ctl get before
      - labctl ctl get last
  - name: grow
    check:
      - now: { voters: 3, healthy: 3, clusters: 1 }
        else: There are not three healthy voters yet. Replace turtle1, then turtle2.
      - now: { key: before, value: safe }
        else: The key before is gone. `labctl lesson reset` begins again.
    hints:
      - "`labctl replace turtle1`, then `labctl replace turtle2`"
    solve:
      - labctl replace turtle1
      - labctl replace turtle2
why: >-
  `--force-new-cluster` bypasses the quorum, and with it Raft's guarantee that committed writes are
  durable. Use it only when the others are lost permanently, on the survivor with the newest data, and
  once. Never let the lost members come back with their old disks: you would have two diverging
  clusters, a split brain.

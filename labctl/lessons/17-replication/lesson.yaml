title: Replication and commit
track: Raft step by step
needs: [turtled]
goal: You can tell when a write is appended, replicated and committed, and who knows it.
minutes: 10
after: election
start:
  nodes: 3
  leader: turtle1
  settings: { election-timeout: 5000 } # no election by accident, even on a busy host
  then:
    - until: { logs: equal }
    - labctl time manual
    - labctl time deliver --until-idle
steps:
  - name: append
    predict:
      ask: The leader writes the entry to its disk. Does the client get OK then?
      answers: ["yes", "no"]
      right: "no"
      because: One copy can be lost with its node. The client waits until a majority has the entry on disk.
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { deposed: turtle1 }
        else: This step needs turtle1 as the leader of the latest term.
      - now: { node: turtle1, entry: color, replicas: 1 }
        else: The leader has no entry for color yet.
    hints:
      - A write at a follower reaches the leader in a `forward` message, which you must deliver.
    solve:
      - background: labctl ctl --endpoints {turtle1} put color green
      - until: { entry: color, replicas: 1 }
      - labctl time
    alternative:
      - background: etcdctl --endpoints {turtle2} --command-timeout 10m put color green
      - until: { held: forward }
      - labctl time deliver --kind forward
    wrong:
      - labctl ctl --endpoints {turtle1} get color --consistency=s
  - name: previous
    question:
      ask: What is the prevLogIndex of the append that carries color?
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { entry: color, committed: at least 1 }
        else: The entry was committed before you answered.
      - never: { deposed: turtle1 }
        else: This step needs turtle1 as the leader of the latest term.
      - once: { answered: "{turtle1.commit-index}" }
        else: Look for `prevLogIndex` beside the first held append.
    hints:
      - It is the index of the entry just before color.
    solve:
      - labctl time
      - answer: "{turtle1.commit-index}"
    alternative:
      - labctl time --json
      - answer: "{turtle1.commit-index}"
    wrong:
      - answer: "{turtle1.last-index}"
  - name: replicate
    predict:
      ask: Two of three nodes will have the entry. Does the leader's commit index advance at that moment?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        The follower has synced the entry to its write-ahead log (WAL), but the leader learns that only from the
        response.
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { deposed: turtle1 }
        else: This step needs turtle1 as the leader of the latest term.
      - now: { entry: color, replicas: at least 2 }
        else: No follower has the entry.
    hints:
      - If you dropped the appends, `labctl time next` makes the leader try again.
    solve:
      - labctl time deliver --kind append --to turtle2
    alternative:
      - labctl time deliver --kind append --to turtle3
    wrong:
      - labctl time next
      - labctl time deliver --kind heartbeat --all
  - name: commit
    predict:
      ask: Does the client have to wait for the third node?
      answers: ["yes", "no"]
      right: "no"
      because: The leader and one follower are a majority. The leader commits, applies the entry and responds.
    check:
      - never: { time: running }
        else: Time was resumed.
      - never: { deposed: turtle1 }
        else: This step needs turtle1 as the leader of the latest term.
      - now: { node: turtle1, entry: color, committed: 1 }
        else: The leader has not received an acknowledgement.
    hints:
      - More copies do not help while the leader does not know of them.
    solve:
      - labctl time deliver --kind append-accepted
    alternative:
      - labctl time deliver --to turtle1 --all
    wrong:
      - labctl time deliver --kind append --all
  - name: followers
    predict:
      ask: turtle2 has the entry on disk. Does the first, serializable read find the key?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        A node applies only entries that it knows to be committed. So a serializable read can miss an
        acknowledged write.
    check:
      - now: { entry: color, committed: 3 }
        else: Not every node knows that the entry is committed.
    hints:
      - If you dropped a message, `labctl time normal` lets the leader send it again.
    solve:
      - labctl ctl --endpoints {turtle2} get color --consistency=s
      - labctl time deliver --until-idle
      - labctl ctl --endpoints {turtle2} get color --consistency=s
    alternative:
      - labctl time normal
      - until: { entry: color, committed: 3 }
      - etcdctl --endpoints {turtle2} --command-timeout 10m get color --consistency=s
    wrong:
      - labctl time drop --all
why: >-
  A write takes one round trip to the fastest majority, including its disk syncs. A slow minority of followers
  does not delay it.

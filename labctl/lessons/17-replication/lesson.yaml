title: Replication and commit
track: Raft step by step
needs: [turtled]
goal: You can tell when a write is appended, replicated and committed, and who knows it.
minutes: 10
crash-detection: timeout
after: election
start:
  nodes: 3
  leader: turtle1
  settings: { election-timeout: 5000 } # no election by accident, even on a busy host
  then:
    - until: { logs: equal }
    - labctl time manual
    - labctl time deliver --until-idle
learn:
  replica: { follower-with: color }
steps:
  - name: append
    predict:
      ask: When does the client get its OK?
      answers: [when the entry is on the leader's disk, when a majority has stored it, when all have stored it]
      right: when a majority has stored it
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
      - Deliver the append to turtle2. If you dropped the appends, `labctl time next` makes the leader try again.
      - |
        This command reaches the goal:

        * `labctl time deliver --kind append --to turtle2`
    solve:
      - labctl time deliver --kind append --to turtle2
    alternative:
      - labctl time deliver --kind append --to turtle3
    wrong:
      - labctl time next
      - labctl time deliver --kind heartbeat --all
    near-miss:
      # The append is sent, but lost.
      - labctl time drop --kind append --to turtle2
  - name: commit
    predict:
      ask: Can the client get its OK before the third node has the entry?
      answers: ["yes", "no"]
      right: "yes"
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
      - |
        This command reaches the goal:

        * `labctl time deliver --kind append-accepted`
    solve:
      - labctl time deliver --kind append-accepted
    alternative:
      - labctl time deliver --to turtle1 --all
    wrong:
      - labctl time deliver --kind append --all
    near-miss:
      # All three have the entry, but the leader does not learn that.
      - labctl time deliver --kind append --all
      - labctl time drop --all
  - name: followers
    predict:
      ask: "{replica.name} has the entry on disk. Does a serializable read there find the key now?"
      answers: ["yes", "no"]
      right: "no"
      because: >-
        A node applies only entries that it knows to be committed. So a serializable read can miss an acknowledged
        write.
    check:
      - now: { entry: color, committed: 3 }
        else: Not every node knows that the entry is committed.
    hints:
      - Deliver the remaining messages. If you dropped one, `labctl time normal` lets the leader send it again.
      - |
        These commands reach the goal:

        * `labctl ctl --endpoints {replica} get color --consistency=s`
        * `labctl time deliver --until-idle`
        * `labctl ctl --endpoints {replica} get color --consistency=s`
    solve:
      - labctl ctl --endpoints {replica} get color --consistency=s
      - labctl time deliver --until-idle
      - labctl ctl --endpoints {replica} get color --consistency=s
    alternative:
      - labctl time normal
      - until: { entry: color, committed: 3 }
      - etcdctl --endpoints {replica} --command-timeout 10m get color --consistency=s
    wrong:
      - labctl time drop --all
    near-miss:
      # turtle3 is left out.
      - labctl time deliver --among turtle1,turtle2 --until-idle
why: >-
  A write takes one round trip to the fastest majority, including its disk syncs. A slow minority of followers
  does not delay it.

title: The disk that everybody waits for
goal: You can say when a slow disk slows a cluster down, and why it stays unnoticed until then.
track: Failures and consistency
needs: [disk-faults]
minutes: 10
crash-detection: timeout
after: deaf-turtle
start:
  nodes: 5
  leader: turtle1
  then: [labctl fault add disk-slow turtle5 500ms]
steps:
  - name: second
    predict:
      ask: Two of five disks take half a second longer. How much longer does a write take?
      answers: [no longer, a fifth of a second, half a second]
      right: no longer
      because: The leader waits for the fastest majority, not for all. Three fast disks are enough, and the slow ones catch up later.
    check:
      - now: { slow-disks: 2 }
        else: Exactly two disks should be slow.
      - once: { request: write, result: ok, slow-disks: 2 }
        else: Time a write while two disks are slow.
      - now: { write-ms: at most 400 }
        else: The lesson's own write was slow. Keep the leader's disk fast; if your machine is busy, check again.
    hints:
      - "`time` prints how long a command took. Most of that is the start of the client, so compare the numbers with each other."
    solve:
      - labctl fault add disk-slow turtle4 500ms
      - labctl ctl --endpoints {turtle1} put greeting hello
    alternative:
      - labctl fault heal --all
      - labctl fault add disk-slow turtle4,turtle5 500ms
      - time etcdctl --endpoints {turtle1} put greeting hello
    wrong:                           # the disk that is slow already
      - labctl fault add disk-slow turtle5 500ms
      - etcdctl --endpoints {turtle1} put greeting hello
  - name: third
    predict:
      ask: And with a third slow disk?
      answers: [no longer, a little longer, the whole half second longer]
      right: the whole half second longer
      because: >-
        Now every majority has a slow disk in it. A write waits for the leader and the fastest majority.
        The first two slow disks only used up the margin.
    check:
      - now: { slow-disks: 3, write-ms: at least 450, node: turtle1, is: not slow }
        else: Three disks should be half a second slower, but not that of turtle1.
      - once: { request: write, result: ok, slow-disks: 3 }
        else: Time a write while three disks are slow.
    hints:
      - The fault is the same as in the last step, at another follower.
      - |
        These commands reach the goal:

        * `labctl fault add disk-slow turtle3 500ms`
        * `time labctl ctl --endpoints {turtle1} put greeting slowly`
    solve:
      - labctl fault add disk-slow turtle3 500ms
      - time labctl ctl --endpoints {turtle1} put greeting slowly
    alternative:
      - labctl fault add disk-slow turtle2 600ms
      - etcdctl --endpoints {turtle1} put greeting slowly
    wrong:
      - labctl fault add delay turtle3 100ms
      - etcdctl --endpoints {turtle1} put greeting slowly
    undo: [labctl fault heal delay turtle3]
    near-miss:
      # The third slow disk is the leader's.
      - labctl fault add disk-slow turtle1 500ms
      - labctl ctl --endpoints {turtle1} put greeting slowly
  - name: one-spare
    predict:
      ask: You have one new disk. Which of the three slow ones must you replace?
      answers: [the one that got slow last, the one that got slow first, any of them]
      right: any of them
      because: The last one only made the trouble visible. Any third fast disk makes a fast majority again.
    check:
      - now: { slow-disks: 2 }
        else: You have one new disk, so exactly two should remain slow.
      - now: { write-ms: at most 400 }
        else: Writes are still slow. If your machine is busy, check again.
      - once: { request: write, result: ok, slow-disks: 2 }
        else: Time a write again.
    hints:
      - "`labctl fault list` numbers the faults, and `labctl fault heal` takes such a number."
      - |
        These commands reach the goal:

        * `labctl fault heal disk-slow turtle5`
        * `time labctl ctl --endpoints {turtle1} put greeting quickly`
    solve:
      - labctl fault heal disk-slow turtle5
      - time labctl ctl --endpoints {turtle1} put greeting quickly
    alternative:
      - labctl fault heal disk-slow turtle2
      - etcdctl --endpoints {turtle1} put greeting quickly
    wrong:
      - etcdctl --endpoints {turtle3} put greeting elsewhere
    near-miss:
      # All three disks are replaced.
      - labctl fault heal --all
      - labctl ctl --endpoints {turtle1} put greeting quickly
  - name: the-leader
    predict:
      ask: Only the leader's disk is half a second slower. Does it stay the leader?
      answers: ["yes", "no"]
      right: "yes"
      because: >-
        But every write takes that long: the leader applies an entry, and responds, only after its own fsync. Half a
        second is less than the election timeout, 1 s, so no follower times out. A longer fsync does cost the
        leadership, and is a common cause of elections in production: etcd sends no heartbeats while it waits for the
        disk, and turtled steps down. Below that, use `move-leader`.
    check:
      - once: { request: write, result: ok, node: turtle1, is: slow, slow-disks: 1 }
        else: Time a write while the disk of turtle1 is the only slow one.
      - now: { leader: not turtle1, write-ms: at most 400 }
        else: Transfer leadership to a turtle with a fast disk, using `move-leader`.
    hints:
      - "`move-leader` is sent to the leader, and names the ID of the new leader."
    solve:
      - labctl fault heal --all
      - labctl fault add disk-slow turtle1 500ms
      - labctl ctl --endpoints {turtle1} put greeting patiently
      - labctl ctl --endpoints {turtle1} move-leader {turtle2.id}
    alternative:
      - labctl fault heal --all
      - labctl fault add disk-slow leader 400ms
      - etcdctl --endpoints {turtle1} put greeting patiently
      - etcdctl --endpoints {turtle1} move-leader {turtle4.id}
    wrong:
      - labctl fault add disk-slow turtle1 100ms
      - etcdctl --endpoints {turtle1} put greeting patiently
why: >-
  A majority hides slow followers as it hides dead ones, until there is one too many. In etcd and turtled it does not
  hide a slow leader, although Raft would let a leader commit before its own write is on disk. So monitor the fsync
  latency of each member, not only the latency that clients see.

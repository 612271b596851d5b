title: The disk that everybody waits for
goal: You can say when a slow disk slows a cluster down, and why it stays unnoticed until then.
minutes: 10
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
      - now: { faults: 2, fault: disk-slow turtle4 }
        else: The disks of turtle4 and turtle5 should be slow, and no other.
      - once: { write: ok, faults: 2 }
        else: Time a write while two disks are slow.
      - now: { write-ms: at most 400 }
        else: The lesson's own write was slow. If your machine is busy, check again.
    hints:
      - "`time` prints how long a command took. Most of that is the start of the client, so compare the numbers with each other."
    solve:
      - labctl fault add disk-slow turtle4 500ms
      - labctl ctl --endpoints {turtle1} put greeting hello
  - name: third
    predict:
      ask: And with a third slow disk?
      answers: [no longer, a little longer, the whole half second longer]
      right: the whole half second longer
      because: >-
        Now every majority has a slow disk in it. A cluster has the write latency of its median member.
        The first two slow disks only used up the margin.
    check:
      - now: { faults: 3, write-ms: at least 450 }
        else: Writes are still quick. Three disks should be slow.
      - once: { write: ok, faults: 3 }
        else: Time a write while three disks are slow.
    hints:
      - "`labctl fault add disk-slow turtle3 500ms`"
    solve:
      - labctl fault add disk-slow turtle3 500ms
      - labctl ctl --endpoints {turtle1} put greeting slowly
  - name: one-spare
    predict:
      ask: You have one new disk. Which of the three slow ones must you replace?
      answers: [the one that got slow last, the one that got slow first, any of them]
      right: any of them
      because: The last one only made the trouble visible. Any third fast disk makes a fast majority again.
    check:
      - now: { faults: at most 2, write-ms: at most 400 }
        else: Writes are still slow. Heal one of the faults.
      - once: { write: ok, faults: at most 2 }
        else: Time a write again.
    hints:
      - "`labctl fault heal 1` heals the oldest fault."
    solve:
      - labctl fault heal 1
      - labctl ctl --endpoints {turtle1} put greeting quickly
  - name: the-leader
    predict:
      ask: Only the leader's disk is slow. Does it lose leadership?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        turtled sends heartbeats while it waits for the disk, so no follower times out. It steps down
        only when an fsync takes longer than the election timeout, 1 s. Below that, use `move-leader`.
    check:
      - once: { write: ok, fault: disk-slow turtle1, faults: 1, leader: turtle1 }
        else: Time a write while turtle1 leads, and its disk is the only slow one.
      - now: { leader: not turtle1, write-ms: at most 400 }
        else: Transfer leadership to a turtle with a fast disk, using `move-leader`.
    hints:
      - "`move-leader` is sent to the leader, and names the ID of the new leader."
    solve:
      - labctl fault heal --all
      - labctl fault add disk-slow turtle1 500ms
      - labctl ctl --endpoints {turtle1} put greeting patiently
      - labctl ctl --endpoints {turtle1} move-leader {turtle2.id}
why: >-
  A majority hides slow members as it hides dead ones, until there is one too many. So monitor the fsync
  latency of each member, not only the latency that clients see.

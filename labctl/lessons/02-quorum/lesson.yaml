title: How many may fail?
goal: You can say how many members of a cluster may fail, before they do.
track: Basics
minutes: 8
crash-detection: timeout
after: first-cluster
start: { nodes: 5, leader: turtle1, keys: { greeting: hello } }
steps:
  - name: two-down
    predict:
      ask: Two of five die, the leader among them. Can you still write?
      answers: ["yes, after a moment", only when the leader is back, "no"]
      right: "yes, after a moment"
      because: >-
        Three of five are a majority. They detect that the leader is gone, and elect a new one. That is
        why five is a good size: one member can fail while another is down for maintenance.
    check:
      - once: { running: 3, leader: other }
        else: Kill the leader and one follower, so that three are left and elect a new leader.
      - once: { request: write, result: ok, running: 3, leader: other }
        else: No write has succeeded with three turtles. Try `labctl ctl put greeting again`.
    hints:
      - A write during the election may fail. Retry it.
    solve:
      - labctl kill turtle1 turtle2
      - until: { healthy: 3 }
      - labctl ctl put greeting again
    alternative:
      - labctl stop turtle2 turtle1
      - until: { healthy: 3 }
      - etcdctl --endpoints {turtle5} put greeting again
    wrong:
      - labctl kill turtle2 turtle3
      - etcdctl --endpoints {turtle1} put greeting again
    undo: [labctl start turtle3]
  - name: three-down
    predict:
      ask: Two turtles are left, each with a full copy of the data. What still works?
      answers: [reads and writes, reads, not even a plain read]
      right: not even a plain read
      because: >-
        The two cannot know whether the other three are down, or only unreachable and still committing
        writes. Their data might be stale (out of date), so the read fails too.
    check:
      - once: { running: 2 }
        else: Kill one more, so that two are left.
      - once: { request: write, result: not ok, running: 2 }
        else: Send a write to one of the two that are left.
      - once: { request: get, key: greeting, result: not ok, running: 2 }
        else: Try to read greeting there, too.
    hints:
      - Both commands wait five seconds before they time out.
    solve:
      - fails: labctl what-if kill turtle3
      - labctl kill turtle3
      - fails: labctl ctl put other value
      - fails: labctl ctl get greeting
    alternative:
      - labctl stop turtle3
      - fails: etcdctl --endpoints {turtle4} del other
      - fails: etcdctl --endpoints {turtle5} get g --prefix
    wrong:                           # fails for another reason: this endpoint is down
      - labctl kill turtle3
      - fails: etcdctl --endpoints {turtle3} --command-timeout 1s put other value
      - fails: etcdctl --endpoints {turtle3} --command-timeout 1s get greeting
  - name: old-news
    check:
      - once: { request: get, key: greeting, serializable: true, result: ok, running: at most 2 }
        else: Run a serializable read of greeting while two turtles are left.
    hints:
      - "`labctl ctl get greeting --consistency=s`"
    solve:
      - labctl ctl get greeting --consistency=s
    alternative:
      - etcdctl --endpoints {turtle4} get "" --from-key --consistency s -w json
    wrong:
      - fails: etcdctl --endpoints {turtle4} --command-timeout 1s get greeting --consistency l
  - name: one-back
    predict:
      ask: How many of the three must come back before you can write?
      answers: [any one, the old leader, all three]
      right: any one
      because: >-
        Any three are a majority. And any two majorities share a member, so one of the three has every
        committed write. Raft elects only a member that has them all.
    check:
      - now: { healthy: at least 3 }
        else: Too few turtles are healthy. Start a stopped one.
      - once: { request: write, result: ok, running: at most 3 }
        else: No write has succeeded while only a bare majority ran.
    hints:
      - "`labctl status` shows which ones are stopped."
      - |
        These commands reach the goal:

        * `labctl start turtle2`
        * `labctl ctl put greeting back`
    solve:
      - labctl start turtle2
      - until: { healthy: 3 }
      - labctl ctl put greeting back
    alternative:
      - labctl start turtle3
      - etcdctl --endpoints {turtle3} put greeting back
    wrong:
      - fails: etcdctl --endpoints {turtle4} --command-timeout 1s put greeting back
    near-miss:
      # One turtle more than needed.
      - labctl start turtle1 turtle2
      - until: { healthy: 4 }
      - labctl ctl put greeting back
why: >-
  A quorum is more than half of the members, whether they run or not. Three members tolerate one
  failure, five tolerate two. Four tolerate only one, so clusters have odd sizes.
  `labctl quorum --members 4` calculates this failure tolerance.
  This track ends with a task without commands: `labctl lesson start basics-final`.

title: Your first cluster
goal: You can start a cluster, write at one of its nodes and read at any other.
track: Basics
minutes: 8
crash-detection: timeout
start:
  waiting: { turtle1: {}, turtle2: {}, turtle3: {} }
steps:
  - name: alone
    predict:
      ask: Only turtle1 runs. What does it do with a write?
      answers: [it says OK, it says OK and tells the others later, it never says OK]
      right: it never says OK
      because: >-
        turtle1 knows that the cluster has three members. A write is committed only when a majority has
        stored it, and one of three is not a majority. That is why the nodes of a new cluster are
        started together: a script that waits for the first one to be ready waits for ever. (etcd does
        not even accept clients before it has reached a majority once.)
    check:
      - once: { running: 1 }
        else: Exactly one turtle should run. `labctl start turtle1` starts it, `labctl stop turtle2 turtle3` stops others.
      - once: { request: write, result: not ok, running: 1 }
        engine: turtled
        else: No write has reached the one running turtle. Run `labctl ctl put greeting hello`.
    hints:
      - Type the two commands of the step, one after the other. The second one takes five seconds, and its error is what you are meant to see.
    solve:
      - labctl start turtle1
      - fails: labctl ctl put greeting hello
    alternative:
      - labctl start turtle3
      - fails: etcdctl --endpoints {turtle3} put hello world
    wrong:
      - fails: etcdctl --command-timeout 1s put greeting hello
  - name: together
    predict:
      ask: Which turtle will lead?
      answers: [turtle1 because it was first, turtle3 because it has the highest number, any of them]
      right: any of them
      because: >-
        Each turtle waits a random time for a leader, its election timeout. Then it becomes a candidate
        and requests votes. The first candidate usually wins. No setting names a leader.
    question: { ask: "Which member leads?" }
    check:
      - now: { healthy: 3 }
        else: Not all three are healthy. `labctl start` starts those that do not run.
      - once: { answered: "{leader.name}", leader: any }
        else: Name the leader. `labctl status` shows the role of each member.
    hints:
      - Without a name, `labctl start` starts every turtle.
    solve:
      - labctl start
      - labctl status
      - answer: "{leader.name}"
    alternative:
      - labctl up
      - etcdctl endpoint status -w table
      - answer: "{leader.id}"
    wrong:
      - labctl start
      - answer: "{follower.name}"
  - name: anywhere
    predict:
      ask: You write at turtle1 and read at turtle3 at once. What do you get?
      answers: [always the new value, the new value after a moment, nothing]
      right: always the new value
      because: >-
        turtle3 asks the leader for its commit index, and applies the log up to that index before it
        responds. This is called ReadIndex. So the cluster behaves as if there were one copy of the
        data.
    check:
      - once: { request: put, result: ok, key: greeting }
        else: No turtle has served a write of greeting. Name one, as with `--endpoints {turtle1}`.
      - later: { request: get, result: ok, key: greeting, at: not writer }
        else: greeting is written. Now read it at another turtle.
    hints:
      - "`--endpoints` selects the turtle. Without it, `labctl ctl` uses any of them."
    solve:
      - labctl ctl --endpoints {turtle1} put greeting hello
      - labctl ctl --endpoints {turtle3} get greeting
    alternative:
      - etcdctl --endpoints {turtle2} put greeting hi
      - etcdctl --endpoints {turtle3} get "" --prefix
    wrong:
      - etcdctl --endpoints {turtle1} put greeting hello
      - etcdctl --endpoints {turtle1} get greeting
    near-miss:
      # The read comes before the write.
      - labctl ctl --endpoints {turtle3} get greeting
      - labctl ctl --endpoints {turtle1} put greeting hello
  - name: overnight
    predict:
      ask: All three stop, and start again. Is greeting still there?
      answers: ["yes", "no"]
      right: "yes"
      because: >-
        A majority had the write on disk before you read OK. A restarted turtle recovers its data from
        its write-ahead log (WAL). The initial member list is used only at the first start.
    check:
      - once: { running: 0 }
        else: Stop all three, so that none runs. One after the other does not count.
      - now: { restarted: 3 }
        else: Start all three again.
      - once: { request: get, result: ok, key: greeting, restarted: 3 }
        else: Read greeting, now that all three have restarted.
    hints:
      - "`labctl stop` keeps the data. `labctl down` would delete it."
    solve:
      - labctl config turtle1
      - labctl stop
      - labctl start
      - labctl ctl get greeting
    alternative:
      - labctl kill turtle1 turtle2 turtle3
      - labctl start
      - etcdctl get greeting
    wrong:
      - labctl restart turtle1
      - labctl restart turtle2
      - labctl restart turtle3
      - etcdctl get greeting
why: >-
  Raft replicates one log to all members, and the leader commits its entry once a majority has stored it.
  Outside lessons, `labctl up` creates and starts such a cluster.

title: Replace a failed member
goal: You can replace a member with etcdctl, without risking the quorum.
track: Operate etcd
minutes: 10
crash-detection: timeout
hide-causes: true
after: quorum
start:
  nodes: 3
  leader: turtle1
  keys: { greeting: hello }
  then: [labctl fault add wipe turtle3]
steps:
  - name: remove
    predict:
      ask: Suppose that you added the new voter first. How many members would a quorum then need?
      answers: [two, three, four]
      right: three
      because: >-
        A fourth voter would raise the quorum to three while only two run. If the new one then failed to start, writes
        would stop, and you could not even remove it. By default, etcd therefore refuses that addition with "unhealthy
        cluster".
    check:
      - now: { node: turtle3, is: not member, voters: 2, healthy: 2 }
        else: Remove the failed member, and keep the other two running.
    hints:
      - "`member remove` takes the ID from the first column of `member list`."
      - |
        This command reaches the goal:

        * `labctl ctl --endpoints {turtle1} member remove {turtle3.id}`
    solve:
      - labctl ctl --endpoints {turtle1} member remove {turtle3.id}
    alternative:
      - etcdctl --endpoints {turtle2} member remove {turtle3.id} -w json
    wrong:
      - fails: etcdctl --endpoints {turtle1} member add turtle3 --peer-urls {turtle3.peer}
    near-miss:
      # A healthy member is taken for the failed one.
      - fails: etcdctl --endpoints {turtle1} member remove {turtle2.id}
  - name: add
    check:
      - now: { node: turtle3, is: member }
        else: No member has the peer URL {turtle3.peer}. If you added another, remove it first.
      - once: { node: turtle3, is: learner }
        else: turtle3 was added as a voter, which raised the quorum before it ran. Remove it, and add a learner.
      - now: { node: turtle3, is: healthy }
        else: >-
          turtle3 is added. Start it. If it was started before, its disk holds an old member ID: empty it with
          `labctl fault add wipe turtle3` first.
    hints:
      - If the cluster answers `unhealthy cluster`, wait five seconds and try again.
      - A new member needs an empty data directory. `labctl fault add wipe turtle3` empties it.
    solve:
      - etcdctl --endpoints {turtle1} member add turtle3 --learner --peer-urls {turtle3.peer}
      - labctl start turtle3
    alternative:                     # after a start that left an old member ID on the disk
      - etcdctl --endpoints {turtle2} member add turtle3 --peer-urls={turtle3.peer} --learner=true
      - labctl fault add wipe turtle3 --force
      - labctl start
    wrong:
      - etcdctl --endpoints {turtle1} member add turtle3 --peer-urls {turtle3.peer}
      - labctl start turtle3
    undo:
      - etcdctl --endpoints {turtle1} member remove {turtle3.id}
      - until: { node: turtle3, is: stopped }
  - name: promote
    predict:
      ask: Three members run, one of them a learner. How many voters may fail?
      answers: [none, one]
      right: none
      because: A learner has no vote, so the quorum is two of two. etcd never promotes a learner by itself.
    check:
      - now: { voters: 3, healthy: 3 }
        else: There are not three healthy voters yet.
    hints:
      - The learner has a new ID. A promotion is refused until it has caught up, and must be sent to a voter.
      - |
        This command reaches the goal:

        * `labctl ctl --endpoints {turtle1} member promote {turtle3.id}`
    solve:
      - labctl ctl --endpoints {turtle1} member promote {turtle3.id}
    alternative:
      - etcdctl --endpoints {turtle2} member promote {turtle3.id}
    wrong:
      - fails: etcdctl --endpoints {turtle3} --command-timeout 2s member promote {turtle3.id}
    near-miss:
      # The learner is removed instead.
      - etcdctl --endpoints {turtle1} member remove {turtle3.id}
why: >-
  Remove, add as a learner, start with an empty data directory, promote. No backup is needed while the
  cluster has its quorum: the leader sends the new member all data.
  In a lab, `labctl replace NODE` takes these four steps for you.

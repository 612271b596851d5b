title: A rolling upgrade, and back
goal: You can upgrade etcd from 3.5 to 3.6, and downgrade it again, without losing the quorum.
track: Operate etcd
minutes: 15
crash-detection: timeout
needs: [etcd-downgrade]
after: backup
start:
  engine: etcd
  nodes: 3
  settings: { pre-vote: true }
  leader: turtle1
  keys: { greeting: hello }
steps:
  - name: prepare
    check:
      - now: { healthy: 3, snapshots: at least 1 }
        else: Begin with three healthy members, and a snapshot in `{scratch}`.
    hints:
      - "`snapshot save` takes exactly one endpoint."
      - |
        These commands reach the goal:

        * `etcdctl endpoint status -w table`
        * `labctl ctl --endpoints {turtle1} snapshot save "{scratch}/before.db"`
    solve:
      - etcdctl endpoint status -w table
      - labctl ctl --endpoints {turtle1} snapshot save "{scratch}/before.db"
    alternative:
      - etcdctl --endpoints {turtle3} snapshot save {scratch}/old-version.db
    wrong:
      - etcdctl --endpoints {endpoints} endpoint health
    near-miss:
      # The snapshot is saved, but a member is down.
      - etcdctl --endpoints {turtle1} snapshot save "{scratch}/before.db"
      - labctl stop turtle3
  - name: first
    predict:
      ask: One of three members runs the new version. Which is the cluster version?
      answers: [the old one, the new one]
      right: the old one
      because: The cluster version is the lowest of its members' versions. Until it rises, a member can go back to the old binary.
    check:
      - now: { version: "{newer-version}", amount: at least 1, healthy: 3 }
        else: A member should run etcd {newer-version}, and all should be healthy.
      - never: { running: at most 1 }
        else: Two members were down together, so the cluster lost its quorum.
    hints: ["A restart without `--binary` keeps the version."]
    solve:
      - labctl restart turtle3 --binary "{newer-etcd}"
      - curl -s {turtle3}/version
    alternative:
      - etcdctl --endpoints {turtle1} move-leader {turtle2.id}
      - labctl restart turtle1 --binary {newer-etcd}
    wrong: [labctl stop]
  - name: rest
    check:
      - now: { version: "{newer-version}", amount: 3, healthy: 3 }
        else: All three members should run etcd {newer-version}, and be healthy.
      - never: { running: at most 1 }
        else: Two members were down together, so the cluster lost its quorum.
    hints:
      - "`endpoint status -w table` shows the version of each member, and who leads."
      - |
        These commands reach the goal:

        * `labctl restart turtle2 --binary "{newer-etcd}"`
        * `labctl restart turtle1 --binary "{newer-etcd}"`
    solve:
      - labctl restart turtle2 --binary "{newer-etcd}"
      - labctl restart turtle1 --binary "{newer-etcd}"
    alternative:
      - labctl restart --binary {newer-etcd}
      - etcdctl --endpoints {endpoints} endpoint status -w table
    wrong:
      - labctl restart turtle3 --binary {newer-etcd}
    near-miss:
      # The leader keeps the old version.
      - labctl restart turtle2 --binary "{newer-etcd}"
  - name: back
    predict:
      ask: The cluster version is now the new one. Can a member simply start with the old program?
      answers: ["yes", "no"]
      right: "no"
      because: The old program refuses a cluster of a later version. `downgrade enable` lowers that version first.
    check:
      - now: { version: "{older-version}", amount: 3, healthy: 3 }
        else: All three members should run etcd {older-version} again, and be healthy.
      - never: { running: at most 1 }
        else: Two members were down together, so the cluster lost its quorum.
    hints:
      - Enable the downgrade before you restart a member. Without a name, `labctl restart` takes all members in turn.
      - |
        These commands reach the goal:

        * `labctl ctl downgrade enable {older-version}`
        * `labctl restart --binary "{older-etcd}"`
    solve:
      - labctl ctl downgrade enable {older-version}
      - labctl restart --binary "{older-etcd}"
    alternative:
      - labctl ctl downgrade validate {older-version}
      - labctl ctl downgrade enable {older-version}
      - labctl restart turtle2 --binary {older-etcd}
      - labctl restart turtle1 turtle3 --binary {older-etcd}
    wrong:
      - fails: labctl restart --binary {older-etcd}
    near-miss:
      # The downgrade is announced, but not carried out.
      - labctl ctl downgrade enable {older-version}
why: >-
  Change one member at a time, and one minor version at a time. Before 3.6, turn the v2 API off. Once the
  cluster version has risen, the way back is `downgrade enable` and another rolling restart, which keeps
  all writes. Your snapshot is the last resort, since it lacks what was written after it.

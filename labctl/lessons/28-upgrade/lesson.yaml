title: A rolling upgrade
goal: You can upgrade etcd by one minor version without losing the quorum.
track: Operate etcd
minutes: 10
needs: [etcd-upgrade]
after: backup
start:
  engine: etcd
  nodes: 3
  settings: { enable-v2: false, pre-vote: true }
  leader: turtle1
  keys: { greeting: hello }
steps:
  - name: prepare
    check:
      - now: { healthy: 3, snapshots: at least 1 }
        else: Begin with three healthy members, and a snapshot in `{scratch}`.
    hints: ["`snapshot save` takes exactly one endpoint."]
    solve:
      - etcdctl --endpoints {turtle1} snapshot save "{scratch}/before.db"
    alternative:
      - etcdctl --endpoints {turtle3} snapshot save {scratch}/old-version.db
    wrong:
      - etcdctl --endpoints {endpoints} endpoint health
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
    hints: ["`endpoint status -w table` shows the version of each member."]
    solve:
      - labctl restart turtle2 --binary "{newer-etcd}"
      - labctl restart turtle1 --binary "{newer-etcd}"
    alternative:
      - labctl restart --binary {newer-etcd}
      - etcdctl --endpoints {endpoints} endpoint status -w table
    wrong:
      - labctl restart turtle3 --binary {newer-etcd}
why: >-
  Upgrade one member at a time, and one minor version at a time. Once the cluster version has risen, the
  old binary refuses the data. The way back is then your snapshot, or a rolling downgrade as etcd's manual
  describes it: from 3.5 to 3.4.32 or later, and from 3.6 on with `etcdctl downgrade`.

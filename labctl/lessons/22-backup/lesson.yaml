title: Backup and restore
goal: You can save a snapshot, and restore a cluster of three from it.
track: Operate etcd
minutes: 15
crash-detection: timeout
needs: [restore]
after: first-cluster
start: { nodes: 3, keys: { orders/1: tea, orders/2: cake } }
steps:
  - name: save
    predict:
      ask: From how many members do you need a snapshot?
      answers: [one, a majority, all three]
      right: one
      because: Every member has all keys. Choose a healthy one, since a member that lags saves its older state.
    check:
      - now: { snapshots: at least 1 }
        else: There is no complete snapshot. Save it as `{scratch}/backup.db`.
    hints: ["`snapshot save` takes exactly one endpoint."]
    solve:
      - etcdctl --endpoints {turtle1} snapshot save "{scratch}/backup.db"
      - etcdutl snapshot status "{scratch}/backup.db" -w table
    alternative:
      - etcdctl --endpoints {follower} snapshot save "{scratch}/backup.db"
    wrong:
      - fails: etcdctl --endpoints {endpoints} snapshot save "{scratch}/backup.db"
  - name: restore
    before:
      - labctl ctl put invoices/1 paid
      - labctl ctl del orders/ --prefix
    predict:
      ask: What becomes of invoices/1 in a restore?
      answers: [it stays, it is lost]
      right: it is lost
      because: >-
        A restore replaces the whole store, so every write since the snapshot is lost. The interval
        between backups is the amount of data that you accept to lose.
    check:
      - never: { request: put, key: orders/1 }
        else: An order was written again by hand, which is no restore.
      - now: { prefix: orders/, amount: 2 }
        else: The orders are not back. Start the members on their restored data.
      - now: { key: invoices/1, value: none }
        else: The members should hold the state of the snapshot, and have a leader.
      - now: { voters: 3, healthy: 3, clusters: 1, restarted: 3 }
        else: All three members should run on restored data, as one cluster.
    hints:
      - The three restores differ only in `--data-dir`, `--name` and the peer URL. A directory that exists is refused, so choose a new one to try again.
      - Without `--initial-cluster`, each restore makes a cluster of its own.
      - Stop all members before you start the first on its new directory. `labctl config` prints the peer URLs.
      - |
        These commands reach the goal:

        * `{etcdutl} snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/turtle1" --name turtle1 --initial-cluster {peers} --initial-advertise-peer-urls {turtle1.peer} --initial-cluster-token restored`
        * `{etcdutl} snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/turtle2" --name turtle2 --initial-cluster {peers} --initial-advertise-peer-urls {turtle2.peer} --initial-cluster-token restored`
        * `{etcdutl} snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/turtle3" --name turtle3 --initial-cluster {peers} --initial-advertise-peer-urls {turtle3.peer} --initial-cluster-token restored`
        * `labctl stop`
        * `labctl start turtle1 --data-from "{scratch}/turtle1"`
        * `labctl start turtle2 --data-from "{scratch}/turtle2"`
        * `labctl start turtle3 --data-from "{scratch}/turtle3"`
    solve:
      - etcdutl snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/turtle1" --name turtle1 --initial-cluster {peers} --initial-advertise-peer-urls {turtle1.peer} --initial-cluster-token restored
      - etcdutl snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/turtle2" --name turtle2 --initial-cluster {peers} --initial-advertise-peer-urls {turtle2.peer} --initial-cluster-token restored
      - etcdutl snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/turtle3" --name turtle3 --initial-cluster {peers} --initial-advertise-peer-urls {turtle3.peer} --initial-cluster-token restored
      - labctl stop
      - labctl start turtle1 --data-from "{scratch}/turtle1"
      - labctl start turtle2 --data-from "{scratch}/turtle2"
      - labctl start turtle3 --data-from "{scratch}/turtle3"
    alternative:                     # restore one member, and let the others join
      - labctl stop
      - etcdctl snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/one" --name turtle1 --initial-cluster turtle1={turtle1.peer} --initial-advertise-peer-urls {turtle1.peer}
      - labctl start turtle1 --data-from "{scratch}/one"
      - labctl replace turtle2
      - labctl replace turtle3
    wrong:                           # the keys are as in the snapshot, but nothing was restored
      - labctl ctl put orders/1 tea
      - labctl ctl put orders/2 cake
      - labctl ctl del invoices/1
      - labctl restart
    near-miss:
      # One member is restored, as a cluster of its own.
      - labctl stop
      - etcdutl snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/alone" --name turtle1 --initial-cluster turtle1={turtle1.peer} --initial-advertise-peer-urls {turtle1.peer}
      - labctl start turtle1 --data-from "{scratch}/alone"
  - name: verify
    question: { ask: "At which revision is the cluster now?" }
    check:
      - once: { answered: "{store-revision}", leader: any }
        else: Give the current revision. Every response has it in its header.
    hints:
      - 'Add `-w fields` to any `get`, and look for the line `"Revision"`, not `"ModRevision"`.'
      - |
        This command reaches the goal:

        * `etcdctl get orders/ --prefix -w fields`
    solve:
      - etcdctl get orders/ --prefix -w fields
      - answer: "{store-revision}"
    alternative:
      - etcdctl --endpoints {endpoints} endpoint status -w json
      - answer: "{store-revision}"
    wrong: [answer: "5"]
why: >-
  Replication protects against failed machines, and copies every mistake at once. Save snapshots
  regularly, keep them on another machine, and practise the restore. It sets the revision back, which
  clients with caches do not expect: the lesson kube-restore shows what to do about that.

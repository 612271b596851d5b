title: Restore under a running kube-apiserver
goal: You can restore the etcd of Kubernetes so that its caches notice.
track: Operate etcd
minutes: 15
crash-detection: timeout
needs: [kubernetes, revision-bump]
after: backup
start:
  nodes: 1
  then:
    - labctl kube up
    - kubectl create configmap early
steps:
  - name: save
    check:
      - now: { snapshots: at least 1 }
        else: There is no complete snapshot in `{scratch}`.
    hints: ["Kubernetes stores all its objects under `/registry/`. A snapshot has them all."]
    solve:
      - etcdctl --endpoints {turtle1} snapshot save "{scratch}/backup.db"
    alternative:
      - etcdctl snapshot save --endpoints={leader} {scratch}/backup.db
      - etcdutl snapshot status {scratch}/backup.db
    wrong: [kubectl get configmaps -o yaml]
  - name: plain
    before:
      - kubectl create configmap late
      - until: { configmap: late }
    predict:
      ask: After the restore, etcd no longer has late. Does kube-apiserver still list it?
      answers: ["yes", "no"]
      right: "yes"
      because: >-
        Its watch resumes after the last revision that it saw, and a restore sends no delete events.
        The cache also misses new writes, until the revision has passed that number again.
    check:
      - now: { key: /registry/configmaps/default/late, value: none, restarted: 1 }
        else: etcd should run on the restored data, without late.
      - now: { key: /registry/configmaps/default/early }
        else: etcd should have the config map early from the snapshot.
    hints: ["The restore only writes a directory. `--data-from` starts the member on it."]
    solve:
      - etcdutl snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/plain" --name turtle1 --initial-cluster {peers} --initial-advertise-peer-urls {turtle1.peer}
      - labctl stop
      - labctl start turtle1 --data-from "{scratch}/plain"
      - until: { configmap: late, key: /registry/configmaps/default/late, value: none }
    alternative:
      - labctl kill turtle1
      - etcdutl snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/second" --name turtle1 --initial-cluster {peers} --initial-advertise-peer-urls {turtle1.peer} --initial-cluster-token second
      - labctl start --data-from {scratch}/second
      - etcdctl --endpoints {turtle1} get /registry/configmaps/default/ --prefix --keys-only
    wrong: [labctl restart]
  - name: bump
    check:
      - now: { metric: etcd_debugging_mvcc_compact_revision, amount: at least 1000 }
        else: etcd should run on data with a bumped revision that is marked as compacted.
      - now: { configmap: not late }
        else: kube-apiserver has not listed its objects again yet. Give it some seconds.
      - now: { configmap: early }
        else: kube-apiserver should list the config map early.
    hints: ["`--bump-revision` and `--mark-compacted` go together."]
    solve:
      - etcdutl snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/bumped" --name turtle1 --initial-cluster {peers} --initial-advertise-peer-urls {turtle1.peer} --bump-revision 1000000000 --mark-compacted
      - labctl stop
      - labctl start turtle1 --data-from "{scratch}/bumped"
    alternative:
      - labctl stop
      - etcdutl snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/third" --name turtle1 --initial-cluster {peers} --initial-advertise-peer-urls {turtle1.peer} --mark-compacted --bump-revision=50000
      - labctl start --data-from {scratch}/third
      - etcdctl --endpoints {turtle1} endpoint status -w json
    wrong:
      - etcdctl --endpoints {turtle1} defrag
why: >-
  Controllers and kubelets keep caches just as kube-apiserver does. Restore with a revision bump that is
  larger than the number of writes since the snapshot. In production, also stop the API servers during
  the restore, and restart the other components afterwards.
  This track ends with a task without commands: `labctl lesson start operations-final`.

title: Restore under a running kube-apiserver
goal: You can restore the etcd of Kubernetes so that its caches notice, and encrypt its Secrets.
track: Operate etcd
minutes: 20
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
    hints:
      - Kubernetes stores all its objects under `/registry/`. A snapshot has them all.
      - |
        These commands reach the goal:

        * `etcdctl get /registry/configmaps/default/ --prefix --keys-only`
        * `etcdctl snapshot save "{scratch}/backup.db"`
    solve:
      - etcdctl get /registry/configmaps/default/ --prefix --keys-only
      - etcdctl snapshot save "{scratch}/backup.db"
    alternative:
      - etcdctl snapshot save --endpoints={leader} {scratch}/backup.db
      - etcdutl snapshot status {scratch}/backup.db
    wrong: [kubectl get configmaps -o yaml]
    near-miss:
      # The objects are listed, but nothing is saved.
      - kubectl get configmaps -A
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
      - never: { request: del, key: /registry/configmaps/default/late }
        else: The config map late was deleted by hand, which is no restore.
      - now: { key: /registry/configmaps/default/late, value: none, restarted: 1 }
        else: etcd should run on the restored data, without late.
      - now: { key: /registry/configmaps/default/early }
        else: etcd should have the config map early from the snapshot.
    hints:
      - The restore only writes a directory. `labctl start turtle1 --data-from DIR` starts the stopped member on it.
      - |
        These commands reach the goal:

        * `{etcdutl} snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/plain" --name turtle1 --initial-cluster {peers} --initial-advertise-peer-urls {turtle1.peer}`
        * `labctl stop`
        * `labctl start turtle1 --data-from "{scratch}/plain"`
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
    near-miss:
      # The object is deleted instead of restoring.
      - kubectl delete configmap late
      - labctl restart
  - name: bump
    check:
      - now: { metric: etcd_debugging_mvcc_compact_revision, amount: at least 1000 }
        else: etcd should run on data with a bumped revision that is marked as compacted.
      - now: { configmap: not late }
        else: kube-apiserver has not listed its objects again yet. Give it some seconds.
      - now: { configmap: early }
        else: kube-apiserver should list the config map early.
    hints:
      - The two flags go together, and the restore needs a directory that does not exist yet.
      - |
        These commands reach the goal:

        * `{etcdutl} snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/bumped" --name turtle1 --initial-cluster {peers} --initial-advertise-peer-urls {turtle1.peer} --bump-revision 1000000000 --mark-compacted`
        * `labctl stop`
        * `labctl start turtle1 --data-from "{scratch}/bumped"`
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
    near-miss:
      # The data is restored with the bump, but the member does not run on it.
      - etcdutl snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/unused" --name turtle1 --initial-cluster {peers} --initial-advertise-peer-urls {turtle1.peer} --bump-revision 1000000000 --mark-compacted
  - name: secret
    before:
      - kubectl create secret generic database --from-literal=password=pondweed
    predict:
      ask: Can somebody who has your snapshot read the Secrets in it?
      answers: ["yes", "no"]
      right: "yes"
      because: By default kube-apiserver stores a Secret as it is. The base64 that kubectl shows is only an encoding.
    question: { ask: "Which password does etcd hold?" }
    check:
      - once: { answered: pondweed }
        else: Give the password in the Secret database.
    hints:
      - Its key is like that of a config map, with `secrets` in its place. The password follows the word `password`.
      - |
        This command reaches the goal:

        * `etcdctl get /registry/secrets/default/database`
    solve:
      - etcdctl get /registry/secrets/default/database
      - answer: pondweed
    alternative:
      - etcdctl get /registry/secrets/ --prefix --print-value-only
      - answer: pondweed
    wrong: [answer: cG9uZHdlZWQ=]
  - name: encrypt
    predict:
      ask: kube-apiserver has restarted with a key. Is the existing Secret encrypted now?
      answers: ["yes", "no"]
      right: "no"
      because: >-
        kube-apiserver encrypts only when it writes. In production you rewrite all Secrets with
        `kubectl get secrets -A -o json | kubectl replace -f -`. The plain text then still stays in older revisions
        until a compaction, and in every earlier snapshot.
    check:
      - now: { key: /registry/secrets/default/database }
        else: The Secret database has to exist.
      - now: { key: /registry/secrets/default/database, contains: "k8s:enc:aescbc:" }
        else: etcd still holds the Secret database in plain text.
    hints:
      - Read the key again after the restart. Any change to the Secret, such as a new label, writes it again.
      - |
        These commands reach the goal:

        * `labctl kube up --encrypt`
        * `kubectl label secret database encrypted=yes`
        * `etcdctl get /registry/secrets/default/database`
    solve:
      - labctl kube up --encrypt
      - kubectl label secret database encrypted=yes
      - etcdctl get /registry/secrets/default/database
    alternative:
      - labctl kube up --encrypt
      - kubectl delete secret database
      - kubectl create secret generic database --from-literal=password=pondweed
    wrong: [kubectl annotate secret database encrypted=yes]
    near-miss:
      # The key is in place, but the Secret was not written again.
      - labctl kube up --encrypt
why: >-
  Controllers and kubelets keep caches just as kube-apiserver does. Restore with a revision bump that is
  larger than the number of writes since the snapshot. In production, also stop the API servers during
  the restore, and restart the other components afterwards.
  Encrypt Secrets at rest, and keep the key apart from the snapshots: without it, a restored Secret is unreadable.

title: "Final task: back up and restore under TLS"
goal: You can save and restore the etcd of a control plane, from nothing but its settings.
track: Operate etcd
minutes: 15
crash-detection: timeout
hide-causes: true
needs: [restore, local]
after: certificates
start:
  nodes: 1
  tls: true
  keys: { /registry/pods/default/web: running, /registry/pods/default/database: running }
steps:
  - name: save
    predict:
      ask: Where do you find the files that etcdctl needs?
      answers: [in the member's settings, in the member list, in the snapshot]
      right: in the member's settings
      because: >-
        Under kubeadm they are the flags in `/etc/kubernetes/manifests/etcd.yaml`. The server's certificate may also be
        used by a client, so `--trusted-ca-file`, `--cert-file` and `--key-file` give you all three.
    check:
      - now: { snapshots: at least 1 }
        else: There is no complete snapshot. Save it as `{scratch}/backup.db`.
    hints:
      - etcdctl needs an endpoint and three files. Leave out the settings that have PEER in their names.
      - The files go to `--cacert`, `--cert` and `--key`.
    solve:
      - labctl config turtle1
      - etcdctl --endpoints {turtle1} --cacert "{certs}/ca.pem" --cert "{certs}/turtle1-server.pem" --key "{certs}/turtle1-server.key" snapshot save "{scratch}/backup.db"
    alternative:
      - etcdctl --endpoints {turtle1} --cacert "{certs}/ca.pem" --cert "{certs}/client-root.pem" --key "{certs}/client-root.key" snapshot save "{scratch}/backup.db"
    wrong:
      - fails: etcdctl --endpoints {turtle1} --cacert "{certs}/ca.pem" --command-timeout 2s get /registry/ --prefix
    near-miss:
      # The connection works, but nothing is saved.
      - etcdctl --endpoints {turtle1} --cacert "{certs}/ca.pem" --cert "{certs}/turtle1-server.pem" --key "{certs}/turtle1-server.key" endpoint health
  - name: restore
    before:
      - labctl ctl del /registry/pods/ --prefix
      - labctl ctl put /registry/pods/default/intruder running
    check:
      - never: { shortcut: used }
        else: labctl has done the restore for you, and at work there is no labctl. Use `etcdutl`.
      - never: { request: put, key: /registry/pods/default/web }
        else: A pod was written again by hand, which is no restore.
      - now: { restarted: 1, leader: any }
        else: turtle1 has not been started on another data directory.
      - now: { prefix: /registry/pods/, amount: 2, key: /registry/pods/default/web }
        else: The member does not serve the two pods of the snapshot.
      - now: { key: /registry/pods/default/intruder, value: none }
        else: The member still has a key that was written after the snapshot.
    hints:
      - A restore works on files, and needs no endpoint and no certificate.
      - It writes a directory that does not exist yet. A running member does not notice that.
    solve:
      - etcdutl snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/restored"
      - labctl stop turtle1
      - labctl start turtle1 --data-from "{scratch}/restored"
      - etcdctl --endpoints {turtle1} --cacert "{certs}/ca.pem" --cert "{certs}/turtle1-server.pem" --key "{certs}/turtle1-server.key" get /registry/pods/ --prefix --keys-only
    alternative:
      - labctl stop
      - etcdutl snapshot restore "{scratch}/backup.db" --data-dir "{scratch}/named" --name turtle1 --initial-cluster {peers} --initial-advertise-peer-urls {turtle1.peer}
      - labctl start turtle1 --data-from "{scratch}/named"
    wrong:
      # The keys are as in the snapshot, but nothing was restored.
      - labctl ctl put /registry/pods/default/web running
      - labctl ctl put /registry/pods/default/database running
      - labctl ctl del /registry/pods/default/intruder
      - labctl restart turtle1
    near-miss:
      # The data is back, but by labctl's shortcut.
      - labctl restart --from "{scratch}/backup.db"
why: >-
  Read the flags, save with three TLS files, restore into a new directory, and point the member at it. Under kubeadm,
  the last step is to change the path of the volume `etcd-data` in the manifest, after which the kubelet restarts the pod.

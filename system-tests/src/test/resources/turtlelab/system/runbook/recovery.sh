# A new cluster from a snapshot, and from the files of a stopped member.
# shellcheck shell=bash
labctl up --engine "$ENGINE"
use_lab
prints OK etcdctl put kept yes
prints 'Snapshot saved' env -u ETCDCTL_ENDPOINTS labctl ctl snapshot save snapshot.db
prints OK etcdctl put later yes
labctl stop
mv .lab/turtle1/data stopped

members=turtle1=http://$NET.2:2380,turtle2=http://$NET.3:2380,turtle3=http://$NET.4:2380
for n in 1 2 3; do
    rm -rf .lab/turtle$n/data/member # the directory itself may be a mount point
    etcdutl snapshot restore snapshot.db --name turtle$n --data-dir .lab/turtle$n/data \
        --initial-cluster "$members" --initial-cluster-token etcd-cluster-1 \
        --initial-advertise-peer-urls "http://$NET.$((n + 1)):2380" \
        --bump-revision 1000000000 --mark-compacted
done
labctl start
prints yes etcdctl get kept --print-value-only
prints '"revision":1000000002' etcdctl get later -w json
fails 'required revision has been compacted' etcdctl get kept --rev 2
prints "\"ID\":\"$(id_of 2)\"" etcdctl member list --hex -w json
prints OK etcdctl put after restore
labctl restart turtle2
prints restore env ETCDCTL_ENDPOINTS="$NET.3:2379" "$CLIENTS/etcdctl" get after
labctl down

# Each engine's own tool reads the files of its stopped member.
labctl up 1 --engine "$ENGINE" --from stopped/member/snap/db
use_lab
prints yes etcdctl get later --print-value-only

# A member is replaced by a learner, promoted, and given the leadership.
# shellcheck shell=bash
labctl up --engine "$ENGINE"
use_lab
prints OK etcdctl put kept yes
prints 'updated in cluster' etcdctl member update "$(id_of 4)" --peer-urls="http://$NET.4:2380"
labctl stop turtle3
export ETCDCTL_ENDPOINTS=$NET.2:2379,$NET.3:2379
soon prints 'removed from cluster' etcdctl member remove "$(id_of 4)"
labctl fault add wipe turtle3
soon prints 'ETCD_INITIAL_CLUSTER_STATE="existing"' \
    etcdctl member add turtle3 --peer-urls="http://$NET.4:2380" --learner
prints 'unstarted.*true' etcdctl member li
fails 'can only promote a learner member which is in sync' etcdctl member promote "$(id_of 4)"
labctl start turtle3
soon prints 'promoted in cluster' etcdctl member promote "$(id_of 4)"

third=$(id_of 4)
unset ETCDCTL_ENDPOINTS
prints 'Leadership transferred' \
    etcdctl --endpoints "$NET.2:2379" --endpoints "$NET.3:2379" move-leader "$third"
prints yes etcdctl --endpoints "$NET.4:2379" get kept
[ "$(etcdctl --endpoints "$NET.2:2379" endpoint --cluster health | grep -c healthy)" = 3 ]

# History compaction, defragmentation, and the way out of a full database.
# shellcheck shell=bash
labctl up 1 --engine "$ENGINE" --set quota-backend-bytes=4M
use_lab
for value in one two three; do prints OK etcdctl put key $value; done
prints 'compacted revision 3' etcdctl compact 3
fails 'required revision has been compacted' etcdctl get --rev=2 key
prints 'Finished defragmenting' etcdctl defrag --cluster
prints 'is healthy' etcdctl endpoint health

for _ in {1..40}; do head -c 1000000 /dev/zero | etcdctl put key >/dev/null 2>&1 || break; done
fails 'database space exceeded' etcdctl put newkey 123
prints 'alarm:NOSPACE' etcdctl alarm list
prints 'NOSPACE' etcdctl --write-out=table endpoint status
fails 'is unhealthy: .*Active Alarm\(s\): NOSPACE' etcdctl endpoint health

revision=$(etcdctl endpoint status --write-out=json | grep -Eo '"revision":[0-9]*' | tr -dc 0-9)
prints "compacted revision $revision" etcdctl compact --physical "$revision"
prints 'Finished defragmenting' etcdctl defrag
prints 'alarm:NOSPACE' etcdctl alarm dis
prints OK etcdctl put newkey 123

prints 'Snapshot saved' etcdctl snapshot save backup.db
prints 'TOTAL KEYS' etcdutl --write-out=table snapshot status backup.db

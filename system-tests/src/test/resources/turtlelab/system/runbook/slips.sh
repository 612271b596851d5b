# Common slips, each of which gets its hint. The settings are in Go's spelling.
# shellcheck shell=bash
labctl up 1 --set log-level=WARN --set quota-backend-bytes=0x10000000 --set snapshot-count=10_000
use_lab

[ -z "$(etcdctl get / --prefix --keys-only 2>&1)" ]
prints uno "$CLIENTS/etcdctl" set one uno
etcdctl get two 2>&1 | grep 'export ETCDCTL_API=2'
fails 'is the peer port' env ETCDCTL_ENDPOINTS="$NET.2:2380" "$CLIENTS/etcdctl" member list

echo 'at 1s: partiton turtle1' >bad.yaml
fails "did you mean 'partition'" labctl fault script bad.yaml --show

labctl stop
mv .lab/turtle1/data/member/snap .
labctl start
grep 'moved away, which has no effect' .lab/turtle1/turtle1.log

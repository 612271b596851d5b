#!/bin/sh
# etcd.sh prepare: creates the user, the folders and the unit of real etcd, as a distribution's package does.
# etcd.sh activate FOLDER: installs the programs of FOLDER in /usr/bin, unless they are installed already.
#
# The script starts no service, and can safely be run again. labctl has a copy of it, and uploads etcd's programs.
set -eu
PATH=$PATH:/usr/sbin:/sbin
unit=/usr/lib/systemd/system/etcd.service

print_unit() {
    cat <<'UNIT'
[Unit]
Description=etcd, one node of a Turtle Lab
After=network-online.target
Wants=network-online.target
# Exercises kill and start etcd often, so systemd must not limit the number of starts.
StartLimitIntervalSec=0

[Service]
# With Type=notify, starting the first member would hang, because etcd reports readiness only with a quorum.
Type=exec
User=etcd
Group=etcd
# `labctl start` writes the lab's defaults to lab.env; etcd.conf overrides them.
EnvironmentFile=-/etc/etcd/lab.env
EnvironmentFile=/etc/etcd/etcd.conf
# `labctl status` reports this copy, since the file may be edited while the node runs.
RuntimeDirectory=etcd
ExecStartPre=-/bin/cp /etc/etcd/etcd.conf /run/etcd/etcd.conf
ExecStart=/usr/bin/etcd
# An automatic restart would undo an injected kill.
Restart=no
TimeoutStopSec=20
LimitNOFILE=65536
StateDirectory=etcd
StateDirectoryMode=0700

[Install]
WantedBy=multi-user.target
UNIT
}

label() { if command -v restorecon >/dev/null; then restorecon "$@"; fi; }

prepare() {
    getent group etcd >/dev/null || groupadd --system etcd
    getent passwd etcd >/dev/null ||
        useradd --system --gid etcd --home-dir /var/lib/etcd --no-create-home --shell /usr/sbin/nologin etcd
    install -d -m 0755 /etc/etcd
    if print_unit | cmp -s - "$unit"; then return 0; fi
    print_unit >"$unit"
    label /etc/etcd "$unit"
    systemctl daemon-reload
}

# The programs are copied and not linked, because SELinux lets a service leave systemd's domain only through a
# regular file in /usr/bin.
activate() { # FOLDER
    active=${1%/*}/active
    if [ -x /usr/bin/etcd ] && [ "$(readlink "$active")" = "$1" ]; then return 0; fi
    rm -f "$active"
    for name in etcd etcdctl etcdutl; do
        rm -f "/usr/bin/$name" # it may be a link to labctl's own program of that name
        [ -e "$1/$name" ] || continue
        install -m 0755 "$1/$name" /usr/bin
        label "/usr/bin/$name"
    done
    ln -s "$1" "$active"
}

case ${1:-}:$# in
    prepare:1) prepare ;;
    activate:2) activate "$2" ;;
    *) echo "usage: etcd.sh prepare | activate FOLDER" >&2; exit 2 ;;
esac

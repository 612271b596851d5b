#!/bin/sh
# provision.sh IP NAME: makes this machine the lab's node NAME, with the address IP. Vagrant runs it after install.sh.
#
# It reads the lab from /etc/turtled/lab.yaml, and asks labctl for the node's settings. It leaves the daemon stopped
# and disabled, and finally writes the file `provisioned`. `labctl start` starts all nodes together, once every machine
# has that file. The script can safely be run again.
#
# With LAB_PROVIDER=virtualbox, the node also listens on its NAT address. With LAB_ENGINE=etcd, the node runs real
# etcd, whose programs `labctl start` installs.
set -eu

usage() {
    echo "usage: provision.sh IP NAME (of a node in /etc/turtled/lab.yaml)" >&2
    exit 2
}

fail() {
    echo "provision.sh: $*" >&2
    exit 1
}

[ $# -eq 2 ] || usage
address=$1 name=$2
lab=/etc/turtled/lab.yaml
engine=${LAB_ENGINE:-turtled}
conf=/etc/$engine/$engine.conf
stamp=/etc/$engine/provisioned

case $address in
    *[!0-9.]* | .* | *. | "") usage ;;
esac
case $name in
    *[!a-z0-9-]* | "") usage ;;
esac
[ "$(id -u)" -eq 0 ] || fail "needs root: sudo $0 $*"
command -v labctl >/dev/null || fail "no labctl here: run install.sh first"
[ -r "$lab" ] || fail "no $lab: copy the lab's lab.yaml there"

settings=$(labctl config "$name" --lab "$lab" --driver vagrant) || exit 1

# value KEY: prints the value of one of the node's settings.
value() {
    echo "$settings" | sed -n "s/^$1=\"\\(.*\\)\"\$/\\1/p"
}

cluster=$(value ETCD_INITIAL_CLUSTER)
own=$(value ETCD_ADVERTISE_CLIENT_URLS)
case $own in
    "http://$address:"*) ;;
    *) fail "$name answers at $own in $lab, not at $address: which is right?" ;;
esac

# replace FILE: writes stdin to the file, unless it has that content already. An existing file keeps its permissions.
replace() {
    cat >"$1.new" || fail "cannot write $1.new: is the disk full? (df -h /)"
    if cmp -s "$1.new" "$1"; then
        rm -f "$1.new"
        return 0
    fi
    chmod 0644 "$1.new"
    if [ -e "$1" ]; then
        cat "$1.new" >"$1" && rm -f "$1.new"
    else
        mv -f "$1.new" "$1"
    fi || fail "cannot write $1: is the disk full? (df -h /)"
    if command -v restorecon >/dev/null; then restorecon "$1"; fi
}

# install.sh has opened the standard ports; the lab may have others.
open_ports() {
    systemctl is-active --quiet firewalld || return 0
    for url in "$own" "$(value ETCD_INITIAL_ADVERTISE_PEER_URLS)"; do
        port=${url##*:}/tcp
        if firewall-cmd --quiet --permanent --query-port="$port"; then continue; fi
        firewall-cmd --quiet --permanent --add-port="$port"
        firewall-cmd --quiet --add-port="$port"
        echo "$port" >>/etc/turtled/opened-ports
    done
}

# A turtled that cannot run on this machine should fail the provisioning, and not the later start of the lab.
# Running it once also loads its files into the page cache, which shortens that start.
check_turtled_runs() {
    said=$(turtled --version 2>&1) || fail "turtled does not run on this machine: $said"
}

# Writes the login message. labctl prints it too, if a user runs a command here that belongs on the host.
describe_the_machine() {
    mkdir -p /etc/motd.d
    replace /etc/motd.d/turtlelab <<TEXT
This is $name at $address, one node of a Turtle Lab.
  its unit:      sudo systemctl status $engine
  its settings:  $conf
  its journal:   sudo journalctl -u $engine
  its keys:      etcdctl get --prefix ''
Run labctl on the host, in the lab's folder: start, status, logs, doctor,
fault, view and the lessons work only there. \`exit\` takes you back.
TEXT
}

describe_the_machine
# shellcheck disable=SC2046 # one word for each node
sh "$(dirname "$0")/network.sh" "$address" $(echo "$cluster" | tr ',' '\n' | sed 's|=http://\([^:]*\):.*|=\1|')
open_ports
if [ ! -e "$stamp" ]; then
    if [ "$engine" = etcd ]; then sh "$(dirname "$0")/etcd.sh" prepare; else check_turtled_runs; fi
    echo "$settings" | sed "/^ETCD_DATA_DIR=/s/turtled/$engine/" | replace "$conf"
    systemctl disable --quiet "$engine.service"
    echo "$engine" | replace "$stamp"
fi
sync -f "$stamp" # a machine that is powered off now must still be provisioned
if systemctl is-active --quiet "$engine"; then
    next="runs, and takes new programs at \`labctl restart\`"
else
    next="waits for \`labctl start\`"
fi
echo "provision.sh: this is $name at $address; $engine $next"

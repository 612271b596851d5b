#!/bin/sh
# network.sh IP [NAME=IP...]: connects this machine to the lab's network. Its idle network link takes the address IP,
# and /etc/hosts gets the given names. provision.sh runs it for a node, and the Vagrantfile for any other machine.
# It can safely be run again.
set -eu

fail() {
    echo "network.sh: $*" >&2
    exit 1
}

case ${1:-} in
    *[!0-9.]* | "") echo "usage: network.sh IP [NAME=IP...]" >&2; exit 2 ;;
esac
[ "$(id -u)" -eq 0 ] || fail "needs root: sudo $0 $*"
address=$1
shift

# The lab's lines come first, because some tools add "127.0.1.1 NAME", at which no other node could reach this one.
write_host_names() { # NAME=IP...
    {
        for host; do echo "${host#*=} ${host%%=*} # turtlelab"; done
        if [ -e /etc/hosts ]; then sed '/# turtlelab$/d' /etc/hosts; fi
    } >/etc/hosts.new || fail "cannot write /etc/hosts.new: is the disk full? (df -h /)"
    cmp -s /etc/hosts.new /etc/hosts || cat /etc/hosts.new >/etc/hosts # in place, so that it keeps its SELinux label
    rm /etc/hosts.new
}

# A link with TCP connections is in use even without a default route, since Vagrant's SSH may come through it.
has_connections() { # LINK
    for own_address in $(ip -o -4 addr show dev "$1" | sed 's|.* inet \([0-9.]*\).*|\1|'); do
        if ss -Htn state established src "$own_address" | grep -q .; then return 0; fi
    done
    return 1
}

# The first Ethernet link that is not in use: it has no default route, no TCP connection, and no IPv4
# address except a lease, which VirtualBox's DHCP server hands out on host-only networks.
idle_link() {
    ip -o link | sed -n '/ master /d; s|^[0-9]*: \([^:@]*\).* link/ether .*|\1|p' |
        while read -r link; do
            [ ! -e "/sys/class/net/$link/bridge" ] || continue
            [ -z "$(ip -4 route show default dev "$link")" ] || continue
            if has_connections "$link"; then continue; fi
            ip -o -4 addr show dev "$link" | grep -qv ' dynamic ' || { echo "$link"; break; }
        done
}

take_the_address() {
    if ip -o -4 addr | grep -q " inet $address/"; then return 0; fi
    link=$(idle_link)
    [ -n "$link" ] || fail "nobody here has $address, and no idle network link is left to take it"
    if command -v nmcli >/dev/null; then
        network_manager_profile
    else
        plain_interfaces
    fi
    ip -o -4 addr | grep -q " inet $address/" || fail "$link did not take the address $address"
}

network_manager_profile() {
    profile=/etc/NetworkManager/system-connections/turtlelab.nmconnection
    install -m 0600 /dev/null "$profile"
    cat >"$profile" <<PROFILE
[connection]
id=turtlelab
type=ethernet
interface-name=$link
autoconnect-priority=100
[ipv4]
method=manual
address1=$address/24
never-default=true
[ipv6]
method=disabled
PROFILE
    if command -v restorecon >/dev/null; then restorecon "$profile"; fi
    nmcli connection load "$profile" && nmcli connection up turtlelab
}

plain_interfaces() {
    mkdir -p /etc/network/interfaces.d
    cat >"/etc/network/interfaces.d/turtlelab" <<PROFILE
auto $link
iface $link inet static
    address $address/24
PROFILE
    grep -q '^source.*interfaces\.d' /etc/network/interfaces 2>/dev/null ||
        echo 'source /etc/network/interfaces.d/*' >>/etc/network/interfaces
    if command -v ifup >/dev/null; then ifup "$link"; fi
}

write_host_names "$@"
take_the_address

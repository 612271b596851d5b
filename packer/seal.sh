#!/bin/sh
# seal.sh: the last provisioning step of an image. Removes what identifies the build machine:
# cloud-init's state, network profiles, SSH host keys, the machine-id and the password of vagrant.
# Packer's open SSH connection survives this; a new one needs a reboot and Vagrant's key.
set -eu

[ $# -eq 0 ] || { echo "usage: seal.sh" >&2; exit 2; }
[ "$(id -u)" -eq 0 ] || { echo "seal.sh: needs root: sudo $0" >&2; exit 1; }

# cloud-init's network settings name the MAC address of the build machine, and would not match another machine.
rm -f /etc/network/interfaces.d/50-cloud-init /etc/netplan/50-cloud-init.yaml \
    /etc/NetworkManager/system-connections/cloud-init-*.nmconnection \
    /etc/sysconfig/network-scripts/ifcfg-eth* /etc/udev/rules.d/70-persistent-net.rules
if [ -d /etc/cloud ]; then touch /etc/cloud/cloud-init.disabled; fi
rm -rf /var/lib/cloud/instance /var/lib/cloud/instances
rm -f /etc/ssh/sshd_config.d/50-cloud-init.conf
if [ -d /etc/ssh/sshd_config.d ]; then
    echo 'PasswordAuthentication no' >/etc/ssh/sshd_config.d/40-turtlelab.conf
fi
usermod --password '*' vagrant # matches no password; unlike '!', it does not lock out keys
rm -f /root/anaconda-ks.cfg /root/original-ks.cfg

# Debian does not regenerate host keys without cloud-init. ssh-keygen -A keeps existing keys.
cat >/etc/systemd/system/turtlelab-host-keys.service <<'UNIT'
[Unit]
Description=Generate missing SSH host keys
After=sshd-keygen.target
Before=ssh.service sshd.service

[Service]
Type=oneshot
ExecStart=/usr/bin/ssh-keygen -A

[Install]
WantedBy=multi-user.target
UNIT
systemctl --quiet enable turtlelab-host-keys.service
rm -f /etc/ssh/ssh_host_*

# Stream 10's cloud image names interfaces by PCI slot, which differs between Packer and Vagrant.
if command -v grubby >/dev/null; then grubby --update-kernel=ALL --args=net.ifnames=0; fi

# The first network interface gets its address by DHCP, whatever its MAC address is.
if command -v nmcli >/dev/null; then
    profile=/etc/NetworkManager/system-connections/management.nmconnection
    install -m 0600 /dev/null "$profile"
    cat >"$profile" <<'PROFILE'
[connection]
id=management
type=ethernet
interface-name=eth0
[ipv4]
method=auto
[ipv6]
method=auto
PROFILE
    if command -v restorecon >/dev/null; then restorecon "$profile"; fi
    # provision.sh configures eth1, which must not take a lease from VirtualBox's host-only DHCP.
    mkdir -p /etc/NetworkManager/conf.d
    printf '[main]\nno-auto-default=interface-name:eth1\n' \
        >/etc/NetworkManager/conf.d/40-turtlelab-image.conf
elif [ -d /etc/network ]; then
    mkdir -p /etc/network/interfaces.d
    printf 'allow-hotplug eth0\niface eth0 inet dhcp\n' >/etc/network/interfaces.d/management
fi

: >/etc/machine-id
rm -f /var/lib/dbus/machine-id /var/lib/systemd/random-seed /var/lib/NetworkManager/secret_key

#!/bin/sh
# install.sh [FOLDER]: installs turtled and labctl on this machine, and opens their ports. Vagrant and Packer run it.
# install.sh --uninstall: removes both programs. It keeps the data and any edited settings, and says where they are.
#
# FOLDER is by default the one that holds this script. The script installs the first of these that it finds there:
# turtlelab.tar.gz (from packaging/bundle), RPMs, Debian packages, or one archive for each program.
# It starts no service, and can safely be run again. Afterwards, provision.sh makes the machine a node.
set -eu

usage() {
    echo "usage: install.sh [FOLDER WITH turtled AND labctl PACKAGES]" >&2
    echo "       install.sh --uninstall" >&2
    exit 2
}

fail() {
    echo "install.sh: $*" >&2
    exit 1
}

# Prints the newest file in the folder that matches a pattern.
package() {
    found=$(find "$folder" -maxdepth 1 -name "$1" | LC_ALL=C sort -V | tail -n 1)
    [ -n "$found" ] || fail "no $1 in $folder: ./mvnw -Ppackages -DskipTests package" \
        "builds it in packaging/target"
    echo "$found"
}

# Removes what archives have installed, because a package manager would neither update nor remove those files.
remove_archives() {
    for program in turtled labctl; do
        if [ -e "/usr/lib/$program.installed" ]; then
            rm -rf "/usr/lib/$program" "/usr/lib/$program.installed"
        fi
    done
}

# The RPMs depend only on the base system, so dnf needs no repository and no network.
by_dnf() {
    turtled=$(package "turtled-*.rpm") && labctl=$(package "labctl-*.rpm")
    remove_archives
    dnf install -y --quiet --disablerepo='*' --nogpgcheck "$turtled" "$labctl" ||
        fail "dnf cannot install the packages: see its output above"
}

by_dpkg() {
    kind=$(dpkg --print-architecture)
    turtled=$(package "turtled_*_$kind.deb") && labctl=$(package "labctl_*_$kind.deb")
    remove_archives
    dpkg --install --skip-same-version "$turtled" "$labctl" ||
        fail "dpkg cannot install the packages: see its output above"
}

from_archive() {
    archive=$(package "$1-*.linux-$(uname -m).tar.gz")
    sum=$(sha256sum "$archive" | cut -d ' ' -f 1)
    mark=/usr/lib/$1.installed
    if [ -e "$mark" ] && [ "$(cat "$mark")" = "$sum" ]; then return 0; fi
    rm -rf "/usr/lib/$1"
    tar -C / --no-same-owner --keep-directory-symlink --exclude=./etc -xzf "$archive" ||
        fail "cannot unpack $archive: is there room? (df -h /usr)"
    if [ "$1" = turtled ] && [ ! -e /etc/turtled/turtled.conf ]; then
        tar -C / --no-same-owner -xzf "$archive" ./etc/turtled
    fi
    echo "$sum" >"$mark"
}

by_archives() {
    from_archive turtled
    from_archive labctl
    if brings 'turtlelab-test-*.tar.gz'; then from_archive turtlelab-test; fi
    register
}

# Uses the distribution's Java if the bundle has no runtime, or has one for another CPU or a newer C library.
use_system_java() { # PROGRAM TRAINING_CLASS
    if "/usr/lib/$1/runtime/bin/java" -version >/dev/null 2>&1; then return 0; fi
    java=$(sh "$here/dependencies.sh" java)
    rm -rf "/usr/lib/$1/runtime" "/usr/lib/$1/"*.aot
    ln -s "$java" "/usr/lib/$1/runtime"
    echo "install.sh: $1 uses $java; creating its AOT cache"
    (cd "/usr/lib/$1" && TURTLE_REHEARSAL=$2 timeout 300 "bin/$1" >/dev/null 2>&1 </dev/null) || {
        rm -f "/usr/lib/$1/$1.aot"*
        echo "install.sh: $1 has no AOT cache and will start more slowly" >&2
    }
}

# The checksum is recorded last, so that provisioning repeats an installation that was interrupted.
bundle_checksum=/var/lib/turtlelab-bundle
by_bundle() {
    rm -rf /usr/lib/turtled /usr/lib/labctl "$bundle_checksum"
    for program in turtled labctl; do echo bundle >"/usr/lib/$program.installed"; done
    tar -C /usr/lib --no-same-owner --warning=no-unknown-keyword -xzf "$folder/turtlelab.tar.gz" ||
        fail "cannot unpack $folder/turtlelab.tar.gz: is there room? (df -h /usr)"
    use_system_java turtled turtlelab.node.app.AotTraining
    use_system_java labctl turtlelab.labctl.aot.LabctlAotTraining
    chmod -R u=rwX,go=rX /usr/lib/turtled /usr/lib/labctl
    share=/usr/lib/turtled/share
    install -D -m 0644 "$share/turtled.service" /usr/lib/systemd/system/turtled.service
    install -D -m 0644 "$share/turtled.preset" /usr/lib/systemd/system-preset/80-turtled.preset
    install -m 0644 "$share/turtled.conf" /usr/lib/turtled
    [ -e /etc/turtled/turtled.conf ] || install -D -m 0644 -t /etc/turtled "$share/turtled.conf"
    install -m 0755 "$share/turtled-command.sh" /usr/bin/turtled
    ln -sf ../lib/labctl/bin/labctl /usr/bin
    register
    sha256sum <"$folder/turtlelab.tar.gz" | cut -d ' ' -f 1 >"$bundle_checksum"
}

# Does what a package's scripts would do. It also restores the SELinux labels, which tar does not set.
register() {
    if command -v restorecon >/dev/null; then
        restorecon -R /usr/bin/turtled /usr/lib/turtled /usr/lib/labctl /etc/turtled \
            /usr/lib/systemd/system/turtled.service
    fi
    /usr/lib/turtled/bin/account make
    /usr/lib/labctl/bin/etcdctl-link make
    if [ -d /run/systemd/system ]; then systemctl daemon-reload; fi
}

# The firewall must let clients and peers in from the other machines of the lab.
opened=/etc/turtled/opened-ports
open_ports() {
    command -v firewall-offline-cmd >/dev/null || return 0
    for port in 2379/tcp 2380/tcp; do
        firewall-offline-cmd --query-port="$port" >/dev/null 2>&1 || {
            firewall-offline-cmd --add-port="$port" >/dev/null
            echo "$port" >>"$opened"
        }
    done
    if systemctl is-active --quiet firewalld; then systemctl reload firewalld; fi
}

close_ports() {
    [ -e "$opened" ] || return 0
    while read -r port; do
        firewall-offline-cmd --remove-port="$port" >/dev/null || true # the port may have been closed already
    done <"$opened"
    rm "$opened"
    if systemctl is-active --quiet firewalld; then systemctl reload firewalld; fi
}

remove() { # PROGRAM
    if [ -e "/usr/lib/$1.installed" ]; then
        [ "$1" = turtlelab-test ] || "remove_$1"
        rm -rf "/usr/lib/${1:?}" "/usr/lib/$1.installed" "/usr/bin/${1:?}"
        if [ -d "/usr/share/doc/$1" ]; then # an archive has this folder, but a bundle has none
            rm -r "/usr/share/doc/$1"
            rmdir --parents --ignore-fail-on-non-empty /usr/share/doc
        fi
    elif command -v rpm >/dev/null && rpm --quiet -q "$1"; then
        rpm --erase "$1"
    elif command -v dpkg >/dev/null && dpkg --status "$1" >/dev/null 2>&1; then
        dpkg --purge "$1"
    else
        echo "install.sh: $1 is not installed"
    fi
}

remove_labctl() {
    for tool in etcdctl etcdutl; do
        if [ "$(readlink "/usr/bin/$tool")" = "../lib/labctl/bin/$tool" ]; then
            rm "/usr/bin/$tool"
        fi
    done
}

# The settings file is deleted only if it has never been edited.
remove_turtled() {
    service=/usr/lib/systemd/system
    if [ -d /run/systemd/system ]; then systemctl --no-reload disable --now turtled; fi
    if [ -x /usr/lib/turtled/bin/account ]; then /usr/lib/turtled/bin/account remove; fi
    rm -f "$service/turtled.service" "$service-preset/80-turtled.preset"
    rmdir --parents --ignore-fail-on-non-empty "$service" "$service-preset"
    if cmp -s /usr/lib/turtled/turtled.conf /etc/turtled/turtled.conf; then
        rm /etc/turtled/turtled.conf
    fi
    if [ -d /run/systemd/system ]; then systemctl daemon-reload; fi
}

uninstall() {
    close_ports
    rm -f /etc/motd.d/turtlelab "$bundle_checksum"
    if [ -d /usr/lib/turtlelab-test ]; then remove turtlelab-test; fi
    remove labctl
    remove turtled
    if [ -d /etc/turtled ]; then rmdir --ignore-fail-on-non-empty /etc/turtled; fi
    if [ -d /etc/turtled ]; then echo "install.sh: settings stay in /etc/turtled"; fi
}

[ $# -le 1 ] || usage
here=$(dirname "$(readlink -f "$0")")
folder=${1:-$here}
[ -d "$folder" ] || [ "$folder" = --uninstall ] || usage
[ "$(id -u)" -eq 0 ] || fail "needs root: sudo $0 $*"

if [ "$folder" = --uninstall ]; then
    uninstall
    exit
fi
brings() { find "$folder" -maxdepth 1 -name "$1" | grep -q .; }
if brings turtlelab.tar.gz; then
    by_bundle
elif command -v dnf >/dev/null && brings 'turtled-*.rpm'; then
    by_dnf
elif command -v dpkg >/dev/null && brings 'turtled_*.deb'; then
    by_dpkg
else
    by_archives
fi
open_ports
echo "install.sh: turtled and labctl are installed; provision.sh makes a node of this machine"

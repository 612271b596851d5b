#!/bin/sh
# dependencies.sh faults|java|jdk: installs missing packages from the distribution's repositories.
#
#   faults   nft, tc and the netem module, which network faults use, and strace for etcd's disk faults
#   java     a Java 25 runtime; prints its home
#   jdk      a JDK 25; prints its home
set -eu
PATH=$PATH:/usr/sbin:/sbin

fail() {
    echo "dependencies.sh: $*" >&2
    exit 1
}

has() { command -v "$1" >/dev/null; }

install_package() { # NAME_FOR_DNF NAME_FOR_APT
    if has apt-get; then
        apt-get update -q && DEBIAN_FRONTEND=noninteractive \
            apt-get install -y -q --no-install-recommends "$2"
    else
        dnf install -y --setopt=install_weak_deps=False "$1"
    fi >&2 </dev/null
}

require_package() {
    install_package "$@" ||
        fail "cannot install $1: check that this machine reaches its package repositories"
}

# CentOS keeps netem in a package of its own for each kernel, and its mirrors drop old kernels.
install_netem() {
    if has apt-get || modprobe --dry-run --quiet sch_netem; then return 0; fi
    if install_package "kernel-modules-extra-$(uname -r)" -; then return 0; fi
    require_package kernel-modules-extra -
    echo "dependencies.sh: netem came with a newer kernel; \`delay\` works after a reboot" \
        "(vagrant reload)" >&2
}

java_home() { # PROGRAM; it prefers a symbolic link, whose path survives an update of Java
    for home in /usr/lib/jvm/jre-25* /usr/lib/jvm/*-25*; do
        if [ -x "$home/bin/$1" ]; then echo "$home"; return 0; fi
    done
    return 1
}

install_java() { # PROGRAM NAME_FOR_DNF NAME_FOR_APT
    if java_home "$1"; then return 0; fi
    require_package "$2" "$3"
    java_home "$1" || fail "$2 is installed, but /usr/lib/jvm has no $1 of Java 25"
}

case $* in
    faults | java | jdk) ;;
    *) echo "usage: dependencies.sh faults|java|jdk" >&2; exit 2 ;;
esac
[ "$(id -u)" -eq 0 ] || fail "needs root: sudo $0 $*"
has tar || require_package tar tar
case $1 in
    faults)
        has nft || require_package nftables nftables
        has tc || require_package iproute-tc iproute2
        has strace || require_package strace strace
        install_netem
        ;;
    java) install_java java java-25-openjdk-headless openjdk-25-jre-headless ;;
    jdk) install_java javac java-25-openjdk-devel openjdk-25-jdk-headless ;;
esac

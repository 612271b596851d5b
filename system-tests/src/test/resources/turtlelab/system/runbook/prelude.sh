# What the runbooks share. ENGINE is the lab's; CLIENTS and RESTORERS are the folders of etcdctl and
# of the tool that restores. NET is the lab's network.
# shellcheck shell=bash disable=SC2034
etcdctl() { "$CLIENTS/etcdctl" --dial-timeout 30s --command-timeout 30s "$@"; }
etcdutl() { "$RESTORERS/etcdutl" "$@"; }

prints() { # PATTERN COMMAND...: it succeeds, with this on stdout
    local output
    output=$("${@:2}") || { echo "failed: ${*:2}"; return 1; }
    grep -Eq -- "$1" <<<"$output" || { echo "no '$1' from ${*:2}: $output"; return 1; }
}

fails() { # PATTERN COMMAND...: it fails, with this on stderr
    local output
    if output=$("${@:2}" 2>&1 >/dev/null); then echo "succeeded: ${*:2}"; return 1; fi
    grep -Eq -- "$1" <<<"$output" || { echo "no '$1' from ${*:2}: $output"; return 1; }
}

soon() { # COMMAND...: etcd refuses a membership change until its links are five seconds old
    for _ in {1..60}; do "$@" && return; sleep 0.5; done
    return 1
}

id_of() { etcdctl member list | grep "//$NET.$1:2380" | cut -d , -f 1; } # LAST_OCTET

use_lab() {
    local path=$PATH
    eval "$(labctl env)"
    PATH=$path
}

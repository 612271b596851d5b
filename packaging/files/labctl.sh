#!/bin/sh
# labctl: creates lab clusters, injects faults and checks consistency. See "labctl help".
# When invoked as etcdctl or etcdutl, it runs that tool.
set -eu
personality=${0##*/}
home=$(readlink -f "$0")
home=${home%/*/*}
# shellcheck disable=SC2034 # jvm reads it
name=labctl
main=${TURTLE_REHEARSAL:-turtlelab.labctl.cli.Labctl}
# On a node's machine, labctl describes the node instead of proposing a new lab.
note=/etc/motd.d/turtlelab
if [ -r "$note" ] && [ -z "${TURTLE_REHEARSAL:-}" ]; then
    TURTLE_MACHINE_NOTE=$(cat "$note")
    export TURTLE_MACHINE_NOTE
fi
# shellcheck source=/dev/null
. "$home/bin/compilers"
# shellcheck disable=SC2086,SC2154 # sourced flags, split on purpose
set -- $compilers "$main" "$@"
# shellcheck source=/dev/null
. "$home/bin/jvm"
exec "$home/runtime/bin/java" "-Dlabctl.personality=$personality" "$@"

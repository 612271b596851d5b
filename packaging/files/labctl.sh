#!/bin/sh
# labctl: raises, breaks, heals and explains a lab of nodes. See "labctl help". Called as etcdctl it
# speaks etcdctl's language.
set -eu
personality=${0##*/}
home=$(readlink -f "$0")
home=${home%/*/*}
# shellcheck disable=SC2034 # jvm reads it
name=labctl
main=${TURTLE_REHEARSAL:-turtlelab.labctl.cli.Labctl}
# shellcheck source=/dev/null
. "$home/bin/compilers"
# shellcheck disable=SC2086,SC2154 # words, from compilers
set -- $compilers "$main" "$@"
# shellcheck source=/dev/null
. "$home/bin/jvm"
exec "$home/runtime/bin/java" "-Dlabctl.personality=$personality" "$@"

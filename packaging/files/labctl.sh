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
# Classes only: a method that is recorded at compiler level 1 would never be optimized.
if [ -n "${TURTLE_REHEARSAL:-}" ]; then set -- -XX:-AOTRecordTraining "$@"; fi
# shellcheck source=/dev/null
. "$home/bin/jvm"
exec "$home/runtime/bin/java" "-Dlabctl.personality=$personality" "$@"

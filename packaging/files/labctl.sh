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
# A command line program lives too short for the optimizing compiler; a benchmark does not.
# Nor does the judge of a file; but beside a cluster that is checked it would only starve the nodes.
case $personality:${1:-}:${2:-} in
    labctl:bench:* | labctl:check:[!-]*) set -- -Xmx512m "$main" "$@" ;;
    labctl:check:*) set -- -Xmx512m -XX:TieredStopAtLevel=1 "$main" "$@" ;;
    *) set -- -Xmx256m -XX:TieredStopAtLevel=1 "$main" "$@" ;;
esac
# Classes only: a method that is recorded at compiler level 1 would never be optimized.
if [ -n "${TURTLE_REHEARSAL:-}" ]; then set -- -XX:-AOTRecordTraining "$@"; fi
# shellcheck source=/dev/null
. "$home/bin/jvm"
exec "$home/runtime/bin/java" "-Dlabctl.personality=$personality" "$@"

#!/bin/sh
# turtled: one node of a strongly consistent key-value store. Takes etcd 3.4's flags and ETCD_*.
# TURTLED_HEAP bounds the Java heap (default 256m). The node exits on OutOfMemoryError.
# TURTLED_JIT=c1 turns off the optimizing JIT: a cheaper start, and lower throughput when warm.
set -eu
home=$(readlink -f "$0")
home=${home%/*/*}
# shellcheck disable=SC2034 # jvm reads it
name=turtled
# shellcheck source=/dev/null
. "$home/bin/compilers"
set -- "${TURTLE_REHEARSAL:-turtlelab.node.app.Main}" "$@"
# shellcheck source=/dev/null
. "$home/bin/jvm"
# shellcheck disable=SC2086,SC2154 # sourced flags, split on purpose
exec "$home/runtime/bin/java" "-Xmx${TURTLED_HEAP:-256m}" -XX:+ExitOnOutOfMemoryError \
    $compilers "$@"

#!/bin/sh
# turtlelab-test: labctl with Cucumber and Serenity. `labctl test` runs it.
set -eu
home=$(readlink -f "$0")
home=${home%/*/*}
# shellcheck disable=SC2034 # jvm reads it
name=turtlelab-test
set -- -Xmx1g -XX:TieredStopAtLevel=1 "${TURTLE_REHEARSAL:-turtlelab.labctl.cli.Labctl}" "$@"
# shellcheck source=/dev/null
. "$home/bin/jvm"
exec "$home/runtime/bin/java" "$@"

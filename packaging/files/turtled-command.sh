#!/bin/sh
# /usr/bin/turtled. It must not be a link: SELinux labels the launcher in /usr/lib as a library, so
# the service would stay in systemd's domain, where a JVM cannot run.
set -eu
command=$(readlink -f "$0")
exec "${command%/*/*}/lib/turtled/bin/turtled" "$@"

#!/bin/sh
# disk-tracer.sh PID SECONDS [OPTION...]: leaves the process traced by an strace with these options, or by none if there
# are no options. SECONDS limits each wait.
#
# It keeps no record. The kernel names the tracer of a process, and a variable in that tracer's environment marks it as
# labctl's and holds its options. A tracer exits with its process. DiskTracer knows the exit codes.
# shellcheck disable=SC2317 # await calls the conditions
set -u
pid=$1
timeout=$2
shift 2
marker=TURTLE_DISK_FAULT
options=$*
cd / || exit

# Sets state, tracer and threads. A process that is gone counts as a zombie.
read_status() { # PID
    state=Z tracer=0 threads=0
    while read -r label value _; do
        case $label in
            State:) state=$value ;;
            TracerPid:) tracer=$value ;;
            Threads:) threads=$value ;;
        esac
    done <<END
$(grep -sE '^(State|TracerPid|Threads):' "/proc/$1/status")
END
}

await() { # COMMAND...: repeats it until it succeeds
    deadline=$(($(date +%s) + timeout))
    until "$@"; do
        [ "$(date +%s)" -lt "$deadline" ] || { "$@"; return; }
        sleep 0.01
    done
}

has_exited() { read_status "$1"; [ "$state" = Z ]; }

# The programs that launch etcd have its PID too, but only one thread.
is_launched() { has_exited "$pid" || [ "$threads" -gt 1 ]; }

is_attached() { ! grep -qs '^TracerPid:.0$' "/proc/$pid"/task/*/status; }

# strace sleeps once it has let the threads continue. Until then, a paused process may seem to run.
has_settled() { has_exited "$1" || { [ "$state" = S ] && is_attached; }; } # TRACER

end_tracer() { # TRACER
    has_exited "$1" || kill -KILL "$1"
    await has_exited "$1"
}

[ $# -eq 0 ] || await is_launched
read_status "$pid"
if [ "$tracer" -ne 0 ]; then
    if grep -qszxF "$marker=$options" "/proc/$tracer/environ"; then exit 0; fi
    if grep -qsz "^$marker=" "/proc/$tracer/environ"; then
        end_tracer "$tracer" || { echo "the earlier strace does not exit" >&2; exit 1; }
    elif [ $# -gt 0 ]; then
        echo "$tracer"
        exit 11
    fi
fi
if [ $# -eq 0 ] || has_exited "$pid"; then exit 0; fi
command -v strace >/dev/null || exit 10

# etcd syncs its log when it exits. Since version 6.3, strace can leave that call alone.
if strace --trace-fds=1 -V >/dev/null 2>&1; then set -- '--trace-fds=!1,2' "$@"; fi
errors=$(mktemp) || exit
trap 'rm -f "$errors"' EXIT
setsid env "$marker=$options" strace -f -qq -o /dev/null -e signal=none "$@" -p "$pid" \
    </dev/null >/dev/null 2>"$errors" &
await has_settled $! # the tracer of a busy node may never be seen asleep
if is_attached && ! has_exited $!; then exit 0; fi
end_tracer $!
if has_exited "$pid"; then exit 0; fi # the fault has ended it already
grep . "$errors" >&2 || echo "it has not attached to all threads" >&2
exit 1

#!/bin/sh
# disk-tracer.sh PID [OPTION...]: leaves the process traced by an strace with these options, or by none without any.
#
# It keeps no record. The kernel names the tracer of a process, and a variable in that tracer's environment marks it as
# labctl's and holds its options. A tracer exits with its process. DiskTracer knows the exit codes.
set -u
pid=$1
shift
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

await() { # COMMAND...: repeats it until it succeeds, for at least three seconds
    deadline=$(($(date +%s) + 4))
    until "$@"; do
        [ "$(date +%s)" -lt "$deadline" ] || { "$@"; return; }
        sleep 0.01
    done
}

has_exited() { read_status "$1"; [ "$state" = Z ]; }

# The programs that launch etcd have its PID too, but only one thread.
is_launched() { has_exited "$pid" || [ "$threads" -gt 1 ]; }

# strace sleeps once it has attached to the threads and let them continue.
has_settled() { # TRACER
    has_exited "$1" || { [ "$state" = S ] && ! grep -qs '^TracerPid:.0$' "/proc/$pid"/task/*/status; }
}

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
if await has_settled $! && ! has_exited $!; then exit 0; fi
end_tracer $!
if has_exited "$pid"; then exit 0; fi # the fault has ended it already
grep . "$errors" >&2 || echo "it has not attached to all threads" >&2
exit 1

#!/bin/sh
# diagnose.sh: explains a failed provisioning or start. Run it as root in the machine.
#
# Prints the end of the node's journal, recent SELinux denials and out-of-memory kills, and a line
# "fix: CAUSE: REMEDY" for each known cause. Prints nothing if it finds nothing. Changes nothing and
# always exits with 0. labctl carries a copy, and shows the "fix:" lines first.
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL=C

AUDIT_LOG=/var/log/audit/audit.log
RECENT_SECONDS=600
MIN_FREE_MB=100

unit=turtled
[ ! -e /etc/etcd/provisioned ] || unit=etcd

# Each query has a deadline, since the machine may be thrashing.
query() { timeout -k 1 10 "$@"; }

matches() { printf '%s\n' "$1" | grep -Eq "$2"; } # TEXT PATTERN

# Log lines are indented, so that labctl cannot mistake one for a "fix:" line.
show() { # TITLE LINES TEXT
    [ -n "$3" ] || return 0
    echo "$1:"
    printf '%s\n' "$3" | tail -n "$2" | tr -d '\000-\010\013-\037' | cut -c 1-400 | sed 's/^/  /'
}

fix() { echo "fix: $*"; }

# Only the journal since the latest start counts, because an earlier failure may have been fixed.
read_journal() {
    query journalctl --quiet --no-pager --boot --unit="$unit" --output=cat --lines=300 |
        awk '/^Starting (turtled|etcd)/ { n = 0 } NF { line[n++] = $0 }
             END { for (i = 0; i < n; i++) print line[i] }'
}

# SELinux denials go to the kernel's log if auditd does not run.
read_kernel_log() {
    query journalctl --quiet --no-pager --boot --output=cat --since="-${RECENT_SECONDS}s" \
        --lines=2000 _TRANSPORT=kernel _TRANSPORT=audit
}

# ausearch may be missing, so the log is read directly. A record has its time as "msg=audit(SECONDS.MILLIS:ID)".
read_denials() {
    query tail -n 5000 "$AUDIT_LOG" |
        awk -F '[(.]' -v since=$(($(date +%s) - RECENT_SECONDS)) \
            '/avc: +denied/ && $2 + 0 >= since { print; found = 1 } END { exit !found }' ||
        printf '%s\n' "$kernel" | grep -E 'avc: +denied'
}

explain_selinux() {
    ours=$(printf '%s\n' "$denials" | grep -v permissive=1 | grep -E 'turtled|etcd|labctl|comm="java"')
    if matches "$failure" 'Failed to mark memory page as executable' ||
        { [ -n "$failure" ] && matches "$ours" 'execmem.* scontext=[^ ]*:init_t:'; }; then
        fix "SELinux stops Java, because an earlier release installed /usr/bin/turtled as a link:" \
            "run \`vagrant provision\`; if turtled came with the image or as a package, rebuild" \
            "the Packer image or upgrade the package"
    elif [ -n "$ours" ]; then
        fix "SELinux denied an access, perhaps to a mislabelled file: in the machine, run" \
            "\`sudo restorecon -R /etc/$unit /var/lib/$unit /usr/lib/turtled\`"
    fi
}

explain_memory() {
    if [ -n "$kills" ] || matches "$failure" \
        'oom-kill|insufficient memory for the Java|Could not reserve enough space'; then
        twice=$(awk '/^MemTotal:/ { print (int($2 / 1048576) + 1) * 2048 }' /proc/meminfo)
        fix "the machine ran out of memory: run \`vagrant reload\` with the variable LAB_MEMORY=${twice:-2048}," \
            "or choose a larger instance type in a cloud"
    elif matches "$failure" 'java\.lang\.OutOfMemoryError'; then
        fix "turtled ran out of heap: raise TURTLED_HEAP in the machine's /etc/default/turtled," \
            "or \`heap\` in lab.yaml for a new lab"
    fi
}

explain_disk() {
    full=$(query df -Pk /usr /var/tmp "/var/lib/$unit" | awk -v min=$((MIN_FREE_MB * 1024)) \
        'NR > 1 && $4 < min { printf "%d MB free on %s", $4 / 1024, $6; exit }')
    if [ -n "$full" ] || matches "$failure" 'No space left on device'; then
        fix "the machine's disk is full${full:+ ($full)}: free some space there;" \
            "\`sudo du -xh -d 2 /var\` shows what uses it"
    fi
}

unbound_address() { # ERROR
    printf '%s\n' "$failure" | sed -n "s/.*listen tcp \\([][0-9a-f.:]*\\): bind: $1.*/\\1/p" |
        tail -n 1
}

explain_address() {
    address=$(unbound_address 'cannot assign requested address')
    if [ -n "$address" ]; then
        fix "the machine does not have the address ${address%:*}: \`vagrant provision\` assigns" \
            "the node's address; or correct the listen URLs in /etc/$unit/$unit.conf"
    fi
    address=$(unbound_address 'address already in use')
    if [ -n "$address" ]; then
        holder=$(query ss -Hltnp "sport = :${address##*:}" |
            sed -n 's/.*users:(("\([^"]*\)",pid=\([0-9]*\).*/\1 (pid \2)/p' | head -n 1)
        fix "${holder:-another program} already listens on $address: stop it in the machine"
    fi
}

explain_installation() {
    if [ "$(query systemctl is-enabled "$unit")" = masked ]; then
        fix "the unit is masked: in the machine, run \`sudo systemctl unmask $unit\`"
    elif [ "$unit" = etcd ]; then
        return # labctl has already tested etcd's program before the start
    elif matches "$failure" 'status=217/USER'; then
        fix "the user turtled is missing: in the machine, run" \
            "\`sudo /usr/lib/turtled/bin/account make\`"
    elif [ -z "$ours" ] && matches "$failure" 'status=(203/EXEC|12[67]/)'; then
        fix "turtled or its Java runtime is missing or cannot run on this CPU: install it again," \
            "or replace the machine"
    fi
}

explain_data() {
    if matches "$failure" 'has already been bootstrapped'; then
        fix "the member has lost its data and cannot rejoin under its ID: run" \
            "\`labctl replace $(uname -n | cut -d . -f 1)\`"
    fi
}

diagnose() {
    journal=$(read_journal)
    kernel=$(read_kernel_log)
    denials=$(read_denials)
    kills=$(printf '%s\n' "$kernel" | grep -i 'out of memory: killed process')
    # The log of a daemon that runs, or was stopped on purpose, explains no failure.
    failure=
    if matches "$journal" '^((turtled|etcd)\.service: (Main process exited|Failed)|Failed to start)'; then
        failure=$journal
    fi

    show "journal of $unit" 20 "$journal"
    show "SELinux denials" 5 "$denials"
    show "out-of-memory kills" 3 "$kills"
    explain_selinux
    explain_memory
    explain_disk
    explain_address
    explain_installation
    explain_data
}

(diagnose) </dev/null 2>/dev/null
exit 0

package turtlelab.checker.result;

/** A guarantee that etcd gives its clients. The constant names are keys of the JSON report. */
public enum Guarantee {
    ANSWERS("Read consistency: every response matches the data at its revision."),
    WRITES("Durability and at-most-once writes: an acknowledged write is applied exactly once, a failed one never."),
    ORDER("Linearizability: a read never returns data older than a completed write."),
    REGISTERS("Per-key linearizability: each key has one current value, checked without revisions."),
    WATCHES("Watch order and completeness: every watch delivers every change once, in order."),
    REPLAY("Watch start: a watch delivers exactly the changes from its revision on, or reports a compaction."),
    PROGRESS("Watch progress: a notification follows all events up to its revision."),
    COMPACTION("Compaction: a revision is readable until it is compacted, and never afterwards."),
    LEASES("Lease TTL: a lease never expires early."),
    EXPIRY("Lease expiry: a lease that is not renewed expires."),
    REVOCATION("Lease revocation: a lease ends together with its keys, and stays ended."),
    LOCKS("Mutual exclusion: at most one client holds the lock at a time."),
    HASHES("KV hash agreement: all members end with the same data."),
    RECOVERY("Recovery time: writes resume soon after the faults are healed."),
    AVAILABILITY("Availability: every member serves reads and writes while no fault is active."),
    CRASHES("No crashes: no node panics or exits unexpectedly.");

    private final String description;

    Guarantee(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }
}

package turtlelab.checker.result;

/** A guarantee that etcd gives its clients. The constant names are keys of the JSON report. */
public enum Guarantee {
    ANSWERS("Read consistency: every response matches the data at its revision."),
    WRITES(
            "Durability and at-most-once writes: an acknowledged write is applied exactly once, a"
                    + " failed one never."),
    ORDER("Linearizability: a read never returns data older than a completed write."),
    REGISTERS(
            "Per-key linearizability: each key has one current value, checked without revisions."),
    WATCHES("Watch order and completeness: every watch delivers every change once, in order."),
    LEASES("Lease TTL: a lease never expires early."),
    LOCKS("Mutual exclusion: at most one client holds the lock at a time."),
    HASHES("KV hash agreement: all members end with the same data."),
    RECOVERY("Recovery time: writes resume soon after the faults are healed.");

    private final String description;

    Guarantee(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }
}

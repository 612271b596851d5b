package turtlelab.checker.workload;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** A mix of client operations. */
public enum Workload {
    /** Put, get and delete of a few keys. */
    KEYS,
    /** Compare and swap. */
    CAS,
    /** Transactions that read and write two keys. */
    TXN,
    /** Reads of all those keys at once. */
    RANGES,
    /** Leases that are kept alive for a while, and then left to expire. */
    LEASES,
    /** A lock, and a write guarded by its fencing token. */
    LOCKS,
    /** Reads that may be stale. */
    SERIALIZABLE,
    /** A lock holder that pauses for longer than its lease TTL. */
    SLEEPY_HOLDER;

    /** The workloads that are not meant to show permitted anomalies. */
    public static Set<Workload> defaults() {
        return EnumSet.range(KEYS, LOCKS);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

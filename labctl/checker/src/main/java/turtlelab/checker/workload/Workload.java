package turtlelab.checker.workload;

import java.util.Collection;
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
    SLEEPY_HOLDER,
    /** Leases with several keys that are revoked, and then used again. */
    REVOKES,
    /** A client whose lease may expire while it waits for a lock. */
    LOCK_WAITERS,
    /** Reads at past, compacted and future revisions, also in read-only transactions. */
    OLD_READS,
    /** Short watches from such revisions, some with progress requests. */
    WATCHES,
    /** Watches whose reader is too slow. */
    SLOW_WATCHES,
    /** Compactions at recent revisions. */
    COMPACTION,
    /** Defragmentation of each member now and then. */
    DEFRAGMENTATION,
    /** Transactions that read at a past, compacted or future revision, and write. */
    OLD_TXN,
    /** A hundred leases that are kept alive on one stream, then revoked at another member. */
    MANY_LEASES,
    /** Transactions that delete a range and put a key into it, then a compaction there. */
    REWRITE,
    /** All of the above. */
    ALL;

    public static Set<Workload> defaults() {
        return EnumSet.range(KEYS, LOCKS);
    }

    /** Resolves {@link #ALL}, and no choice to the defaults. The order is fixed, for the seed. */
    public static Set<Workload> expand(Collection<Workload> chosen) {
        if (chosen.contains(ALL)) {
            return EnumSet.complementOf(EnumSet.of(ALL));
        }
        return chosen.isEmpty() ? defaults() : EnumSet.copyOf(chosen);
    }

    /** Whether it affects other users: it drops their history, blocks or may corrupt a member. */
    public boolean isDestructive() {
        return this == COMPACTION || this == DEFRAGMENTATION || this == OLD_TXN || this == REWRITE;
    }

    /** Whether it never waits; the others need dedicated clients. */
    boolean isNonBlocking() {
        return switch (this) {
            case KEYS, CAS, TXN, RANGES, SERIALIZABLE, OLD_READS -> true;
            default -> false;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

package turtlelab.checker.result;

/** What a counterexample shows. The last two kinds are allowed. */
public enum AnomalyKind {
    DIVERGING_MEMBERS("diverging-members"),
    FAILED_WRITE_APPLIED("failed-write-applied"),
    LOST_WRITE("lost-write"),
    REUSED_REVISION("reused-revision"),
    UNREQUESTED_CHANGE("unrequested-change"),
    WRONG_LEASE("wrong-lease"),
    WRONG_READ("wrong-read"),
    WRONG_COMPARISON("wrong-comparison"),
    STALE_REVISION("stale-revision"),
    EVENT_BEFORE_REQUEST("event-before-request"),
    UNWRITTEN_VALUE("unwritten-value"),
    OLD_VALUE("old-value"),
    MISSED_EVENT("missed-event"),
    MISSED_EVENT_AT_COMPACTION("missed-event-at-compaction"),
    EVENT_OUT_OF_ORDER("event-out-of-order"),
    EVENT_BEFORE_START("event-before-start"),
    WRONG_EVENT("wrong-event"),
    WRONG_CANCELLATION("wrong-cancellation"),
    EARLY_PROGRESS("early-progress"),
    STALE_PROGRESS("stale-progress"),
    INCONSISTENT_COMPACTION("inconsistent-compaction"),
    EARLY_EXPIRY("early-expiry"),
    LATE_KEEPALIVE("late-keepalive"),
    OVERDUE_EXPIRY("overdue-expiry"),
    KEY_OUTLIVES_LEASE("key-outlives-lease"),
    LEASE_USED_AFTER_END("lease-used-after-end"),
    LOCK_WITHOUT_LEASE("lock-without-lease"),
    LOCK_OUT_OF_TURN("lock-out-of-turn"),
    TWO_LOCK_HOLDERS("two-lock-holders"),
    DIFFERENT_HASHES("different-hashes"),
    SLOW_RECOVERY("slow-recovery"),
    UNAVAILABLE("unavailable"),
    CRASH("crash"),
    STALE_SERIALIZABLE_READ("stale-serializable-read"),
    FENCED_WRITE("fenced-write");

    private final String label;

    AnomalyKind(String label) {
        this.label = label;
    }

    /** The name in reports. */
    @Override
    public String toString() {
        return label;
    }
}

package turtlelab.judge.member;

import java.util.Locale;

/**
 * A promise that is broken on purpose, between the recorder and a member. The cluster is innocent.
 */
public enum Sin {
    /** A read gets the answer of an earlier one. */
    STALE_READ,
    /** A put is acknowledged, and never sent. */
    LOST_WRITE,
    /** A put is done, and called refused. */
    FAILED_WRITE_APPLIED,
    /** A put is sent twice. */
    DUPLICATE_WRITE,
    /** A message of the watch is left out. */
    MISSING_EVENT,
    /** A lease is ended as soon as it has a key. */
    EARLY_LEASE_EXPIRY,
    /** The lock is granted without asking. */
    DOUBLE_LOCK;

    /** The member behind a proxy that commits this sin now and then. */
    public Member before(Member member) {
        return new Sinner(this, member);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

package turtlelab.checker.client;

import java.util.Locale;

/**
 * A deliberate violation of a guarantee, injected on the client side. The cluster is not faulty.
 */
public enum Anomaly {
    /** A read returns the response of an earlier one. */
    STALE_READ,
    /** A put is acknowledged, and never sent. */
    LOST_WRITE,
    /** A put is applied, but reported as failed. */
    FAILED_WRITE_APPLIED,
    /** A put is sent twice. */
    DUPLICATE_WRITE,
    /** A watch response is dropped. */
    MISSING_EVENT,
    /** A lease is revoked as soon as it has a key. */
    EARLY_LEASE_EXPIRY,
    /** The lock is granted without a request to the cluster. */
    DOUBLE_LOCK;

    /**
     * Wraps the client in a proxy that injects this anomaly periodically, and reports each time.
     */
    public CheckClient injectInto(CheckClient member, Runnable onInjection) {
        return new AnomalyInjector(this, member, onInjection);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

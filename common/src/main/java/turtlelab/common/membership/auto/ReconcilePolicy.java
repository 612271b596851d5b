package turtlelab.common.membership.auto;

import java.time.Duration;

/**
 * The timing and limits of the reconciler.
 *
 * @param chooser selects hosts to add and remove
 * @param minMembers the minimum number of members
 * @param leaveDelay how long the cluster must be stable before a leaving member is removed; longer
 *     than a failure can go undetected
 * @param shrinkDelay how long it must be stable before a surplus member is removed
 * @param startTimeout how long a nominated host has to be promoted
 * @param deadAfter how long a member must be unresponsive to count as dead
 */
public record ReconcilePolicy(
        MemberChooser chooser,
        int minMembers,
        Duration leaveDelay,
        Duration shrinkDelay,
        Duration startTimeout,
        Duration deadAfter) {
    private static final Duration MIN_PENALTY = Duration.ofSeconds(30);
    private static final Duration MAX_PENALTY = Duration.ofMinutes(10);
    private static final int MAX_DOUBLINGS = 10;

    /** The default policy. */
    public static final ReconcilePolicy DEFAULT = new ReconcilePolicy(
            MemberChooser.ALPHABETICAL,
            1,
            Duration.ofSeconds(2),
            Duration.ofSeconds(10),
            Duration.ofSeconds(30),
            Duration.ofSeconds(10));

    /** For how long a failure is remembered. */
    static final Duration FLAP_TTL = Duration.ofHours(1);

    /** How long a host with this many recent failures is not nominated: 30 s, 60 s, ... 10 min. */
    public static Duration penalty(int flaps) {
        var doubled = MIN_PENALTY.multipliedBy(1L << Math.min(Math.max(flaps, 1) - 1, MAX_DOUBLINGS));
        return doubled.compareTo(MAX_PENALTY) > 0 ? MAX_PENALTY : doubled;
    }
}

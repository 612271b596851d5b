package turtlelab.join.auto;

import java.time.Duration;

/**
 * The timing and limits of the reconciler.
 * @param chooser selects hosts to add and remove
 * @param least the minimum number of members
 * @param listen how long the cluster must be stable before a leaving member is removed; longer than a failure can go undetected
 * @param settle how long it must be stable before a surplus member is removed
 * @param start how long a nominated host has to be promoted
 * @param deadAfter how long a member must be unresponsive to count as dead
 */
public record Pace(
        Chooser chooser,
        int least,
        Duration listen,
        Duration settle,
        Duration start,
        Duration deadAfter) {
    private static final Duration SHORTEST_PENALTY = Duration.ofSeconds(30);
    private static final Duration LONGEST_PENALTY = Duration.ofMinutes(10);
    private static final int MOST_DOUBLINGS = 10;

    /**
 * The default policy.
 */
    public static final Pace DEFAULT =
            new Pace(
                    Chooser.ALPHABETICAL,
                    1,
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(30),
                    Duration.ofSeconds(10));

    /** For how long a failure is remembered. */
    static final Duration MEMORY = Duration.ofHours(1);

    /**
 * How long a host with this many recent failures is not nominated: 30 s, 60 s, ... 10 min.
 */
    public static Duration penalty(int flaps) {
        var doubled =
                SHORTEST_PENALTY.multipliedBy(
                        1L << Math.min(Math.max(flaps, 1) - 1, MOST_DOUBLINGS));
        return doubled.compareTo(LONGEST_PENALTY) > 0 ? LONGEST_PENALTY : doubled;
    }
}

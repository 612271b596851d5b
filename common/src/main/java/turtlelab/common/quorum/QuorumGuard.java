package turtlelab.common.quorum;

import java.util.Optional;
import turtlelab.common.quorum.QuorumVerdict.Allowed;
import turtlelab.common.quorum.QuorumVerdict.Refused;

/**
 * The safety check for every membership change: the members that are voting <em>now</em> must
 * still be a majority afterwards, even if a new member never starts. It is pure arithmetic on one
 * snapshot of the members; take a new snapshot for each change.
 *
 * <p>With {@code n} voters, {@code h} of them voting and {@code q(x) = x/2 + 1}: a voter may be
 * added if {@code h >= q(n+1)}; a dead one removed if {@code h >= q(n)}; a voting one if also
 * {@code h-1 >= q(n-1)}. At most one member at a time may be waiting to start or to be promoted.
 */
public final class QuorumGuard {
    private QuorumGuard() {}

    /** Whether a member may be added beside these voters and learners. */
    public static QuorumVerdict add(Voters now, int learners, boolean asLearner) {
        return asLearner ? addLearner(now, learners) : addVoter(now);
    }

    /** Whether a voter may be added that may never start. */
    public static QuorumVerdict addVoter(Voters now) {
        if (now.unstarted() > 0) {
            return oneAtATime(now);
        }
        var later = now.withNewcomer();
        var arithmetic = "%s. With the newcomer %d voters need %d; if it never starts %s voting."
                .formatted(now, later.count(), later.quorum(), Voters.are(later.voting()));
        if (later.hasQuorum()) {
            return new Allowed(arithmetic, Optional.empty());
        }
        if (now.count() == 1 && now.voting() == 1) {
            return new Allowed(
                    arithmetic,
                    Optional.of("one member becomes two: writes stop until the second has started;"
                            + " add it as a learner to avoid that"));
        }
        return new Refused(
                arithmetic,
                "bring %s back, or remove it first, or add the newcomer as a learner"
                        .formatted(now.down() == 1 ? "the dead member" : "a dead member"));
    }

    /** Whether a learner may be added: it does not vote, but only one may be pending. */
    public static QuorumVerdict addLearner(Voters now, int learners) {
        if (now.unstarted() > 0) {
            return oneAtATime(now);
        }
        if (learners > 0) {
            return new Refused(now + ". A learner is already pending.", "promote or remove that learner first");
        }
        return now.hasQuorum()
                ? new Allowed(now + ". A learner does not vote, so the quorum is unchanged.", Optional.empty())
                : noQuorum(now);
    }

    /** Whether a learner that has caught up may be promoted. */
    public static QuorumVerdict promote(Voters now) {
        var voters = now.count() + 1;
        var arithmetic = "%s. Promoted, %d voters need %d; %s voting."
                .formatted(now, voters, Voters.quorum(voters), Voters.are(now.voting() + 1));
        // The new voter is voting, and raises the quorum by one at most.
        return now.hasQuorum() ? new Allowed(arithmetic, Optional.empty()) : noQuorum(now);
    }

    /** Whether a voter may be removed. */
    public static QuorumVerdict remove(Voters now, boolean isUp) {
        if (!now.hasQuorum()) {
            return noQuorum(now);
        }
        if (now.count() == 1) {
            return new Refused(now + ".", "the last member cannot be removed: stop it instead");
        }
        var later = now.without(isUp);
        var arithmetic = "%s. Without a member that is %s: %s.".formatted(now, isUp ? "up" : "down", later);
        return later.hasQuorum()
                ? new Allowed(arithmetic, Optional.empty())
                : new Refused(arithmetic, "bring a dead member back first, or remove that one instead");
    }

    /**
     * Whether a dead voter may be replaced by a newcomer that may never start: removed first, then
     * the other added. Never the other way round, which would raise the quorum with a dead member
     * still in it.
     */
    public static QuorumVerdict replaceDead(Voters now) {
        return switch (remove(now, false)) {
            case Refused refused -> refused;
            case Allowed(var arithmetic, var _) ->
                switch (addVoter(now.without(false))) {
                    case Refused(var more, var fix) -> new Refused(arithmetic + " " + more, fix);
                    case Allowed(var more, var warning) -> new Allowed(arithmetic + " " + more, warning);
                };
        };
    }

    /** Whether the cluster keeps its quorum if this many voting voters stop now. */
    public static QuorumVerdict lose(Voters now, int stopping) {
        if (!now.hasQuorum()) {
            return noQuorum(now);
        }
        var later = new Voters(now.started(), now.unstarted(), now.voting() - stopping);
        var arithmetic = "%s. Afterwards %s".formatted(now, Voters.are(later.voting()));
        return later.hasQuorum()
                ? new Allowed(
                        arithmetic + ".",
                        later.tolerance() > 0 ? Optional.empty() : Optional.of("no further failure is tolerated then"))
                : new Refused(arithmetic + ": writes would stop.", insteadOfLosing(now));
    }

    private static String insteadOfLosing(Voters now) {
        if (now.tolerance() > 0) {
            return "stop %d at a time, and bring %s back before the next"
                    .formatted(now.tolerance(), now.tolerance() == 1 ? "it" : "them");
        }
        return now.down() > 0 ? "bring a dead member back first" : "add members first: with three, one may fail";
    }

    private static QuorumVerdict oneAtATime(Voters now) {
        return new Refused(
                now + ". A member that was added has not started.", "start or remove that member first: one at a time");
    }

    private static QuorumVerdict noQuorum(Voters now) {
        return new Refused(
                now + ": the quorum is lost, nothing can be committed.",
                "bring members back until %s voting".formatted(Voters.are(now.quorum())));
    }
}

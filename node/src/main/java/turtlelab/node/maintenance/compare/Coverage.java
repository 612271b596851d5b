package turtlelab.node.maintenance.compare;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.sum.Stretch;
import turtlelab.node.state.sum.Sums;

/**
 * What is compared when. Each time it is what is new, because a member that went wrong has other
 * revisions from then on; and the next part of all the rest, so that a large key space is gone
 * through in turns. A small one is compared whole each time. One thread.
 */
final class Coverage {
    /** About a quarter of a second's work at most: of a million small keys a fourth. */
    static final long ENOUGH = 192L << 20;

    private static final long NEW_REVISIONS = 50_000;

    private final Set<MemberId> missed = new HashSet<>();
    private long next;

    /** What to compare now, while the key space is at a revision. */
    List<Stretch> stretches(long revision) {
        var rest = new Stretch(next, ENOUGH);
        return next == 0 && revision <= NEW_REVISIONS
                ? List.of(rest)
                : List.of(rest, Stretch.since(revision - NEW_REVISIONS, ENOUGH));
    }

    /** Notes that these sums were compared with all members but the silent ones. */
    void compared(Sums own, Set<MemberId> silent) {
        if (isWhole()) {
            missed.clear(); // A new pass has begun.
        }
        missed.addAll(silent);
        next = own.versions().getFirst().next();
    }

    /** Whether the member missed a part of the latest pass through the key space. */
    boolean hasMissed(MemberId member) {
        return missed.contains(member);
    }

    /** Whether the latest pass has reached the end of the key space. */
    boolean isWhole() {
        return next == 0;
    }
}

package turtlelab.node.maintenance.corruption;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.corruption.RevisionSpan;
import turtlelab.node.state.corruption.StateHashes;

/**
 * A planner of the revisions that each comparison covers. It always includes the newest ones,
 * because a diverged member differs from then on, and the next part of the rest, so that a large
 * key space is covered incrementally. A small one is compared in full each time. Not thread-safe.
 */
final class HashCoverage {
    /** At most about 250 ms of work, or a quarter of a million small keys. */
    static final long WORK_LIMIT = 192L << 20;

    private static final long NEW_REVISIONS = 50_000;

    private final Set<MemberId> missed = new HashSet<>();
    private long next;

    /** The spans to compare next, given the current revision. */
    List<RevisionSpan> spans(long revision) {
        var rest = new RevisionSpan(next, WORK_LIMIT);
        return next == 0 && revision <= NEW_REVISIONS
                ? List.of(rest)
                : List.of(rest, RevisionSpan.since(revision - NEW_REVISIONS, WORK_LIMIT));
    }

    /** Records that these hashes were compared with all members except the unresponsive ones. */
    void compared(StateHashes own, Set<MemberId> unresponsive) {
        if (isComplete()) {
            missed.clear(); // A new pass has begun.
        }
        missed.addAll(unresponsive);
        next = own.versions().getFirst().next();
    }

    /** Whether the member missed a part of the latest pass through the key space. */
    boolean hasMissed(MemberId member) {
        return missed.contains(member);
    }

    /** Whether the latest pass has reached the end of the key space. */
    boolean isComplete() {
        return next == 0;
    }
}

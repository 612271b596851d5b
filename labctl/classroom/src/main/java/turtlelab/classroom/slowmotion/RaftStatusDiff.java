package turtlelab.classroom.slowmotion;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.common.labclock.RaftStatusReport;

/** A formatter of the differences between two sets of Raft status reports, as clauses. */
final class RaftStatusDiff {

    private RaftStatusDiff() {}

    static List<String> ofRoles(Map<String, RaftStatusReport> before, Map<String, RaftStatusReport> after) {
        return Stream.concat(
                        of(before, after, RaftStatusDiff::role).stream(),
                        of(before, after, RaftStatusDiff::vote).stream())
                .toList();
    }

    static List<String> ofLogs(Map<String, RaftStatusReport> before, Map<String, RaftStatusReport> after) {
        return of(before, after, RaftStatusDiff::log);
    }

    /** The reasons for which this node has refused or ignored a message in between. */
    static List<String> ofRejections(
            String node, Map<String, RaftStatusReport> before, Map<String, RaftStatusReport> after) {
        var then = before.get(node);
        var now = after.get(node);
        if (then == null || now == null) {
            return List.of();
        }
        return now.rejections().stream()
                .filter(it -> !then.rejections().contains(it))
                .map(it -> node + " " + it.reason())
                .toList();
    }

    private static List<String> of(
            Map<String, RaftStatusReport> before,
            Map<String, RaftStatusReport> after,
            Function<RaftStatusReport, String> describe) {
        var changes = new ArrayList<String>();
        after.forEach((name, now) -> {
            var then = before.get(name);
            var clause = describe.apply(now);
            if (then != null && !clause.isEmpty() && !clause.equals(describe.apply(then))) {
                changes.add(name + " " + clause);
            }
        });
        return changes;
    }

    private static String role(RaftStatusReport report) {
        var state = report.standing();
        long term = state.term();
        return switch (state.office()) {
            case LEADER -> "leads in term " + term;
            case CANDIDATE -> "is a candidate in term " + term;
            case ASKING -> "starts a pre-vote for term " + (term + 1);
            case FOLLOWER, LEARNER ->
                state.leader().isEmpty()
                        ? "knows no leader in term " + term
                        : "follows " + report.nameOf(state.leader()) + " in term " + term;
        };
    }

    /** Empty unless the vote is for another node, since a candidate always votes for itself. */
    private static String vote(RaftStatusReport report) {
        var state = report.standing();
        return state.vote().isEmpty() || state.vote().equals(state.self())
                ? ""
                : "votes for " + report.nameOf(state.vote()) + " in term " + state.term();
    }

    private static String log(RaftStatusReport report) {
        return "has written %d and committed %d"
                .formatted(report.log().last(), report.log().commit());
    }
}

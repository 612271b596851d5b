package turtlelab.classroom.slowmotion;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import turtlelab.common.labclock.MessageKinds;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.labctl.fault.relay.MessageEvent;

/**
 * The state of a node in clauses, for comparing two runs of the same moves.
 *
 * @param read whether a read waits at a leader that has been replaced
 */
public record NodeSummary(String role, String vote, String response, String log, String commit, String read) {
    static Map<String, NodeSummary> ofAll(Map<String, RaftStatusReport> reports, List<MessageEvent> held) {
        long latest = reports.values().stream()
                .mapToLong(it -> it.standing().term())
                .max()
                .orElse(0);
        var all = new TreeMap<String, NodeSummary>();
        reports.forEach((name, report) -> all.put(
                name, of(report, describeResponse(name, held), report.standing().term() < latest)));
        return all;
    }

    private static NodeSummary of(RaftStatusReport report, String response, boolean isStale) {
        var state = report.standing();
        var entries = report.log().entries();
        var logEnd = entries.isEmpty()
                ? "has no entry"
                : "ends its log at index %d, term %d"
                        .formatted(report.log().last(), entries.getLast().term());
        return new NodeSummary(
                "is a %s in term %d".formatted(state.office().label(), state.term()),
                state.vote().isEmpty() ? "knows of no vote" : "remembers its vote for " + report.nameOf(state.vote()),
                response,
                logEnd,
                "has the commit index " + report.log().commit(),
                isStale && report.confirmingRead()
                        ? "holds the read until a majority confirms that it leads"
                        : "responds at once");
    }

    private static String describeResponse(String node, List<MessageEvent> held) {
        var refused = held.stream()
                .filter(it -> it.link().from().equals(node) && it.kind().endsWith("-refused"))
                .map(it -> "the %s of %s"
                        .formatted(
                                MessageKinds.toRpcName(it.kind().replace("-refused", "")),
                                it.link().to()))
                .distinct()
                .sorted()
                .toList();
        return refused.isEmpty() ? "agrees" : "refuses " + String.join(" and ", refused);
    }

    /** Whether the node has the same role, term and last entry in another run. */
    public boolean hasRoleAndLogOf(NodeSummary other) {
        return role.equals(other.role) && log.equals(other.log);
    }

    /**
     * What one move did to a node.
     *
     * @param before null if the move started the node
     */
    public record Change(@Nullable NodeSummary before, NodeSummary after) {

        /**
         * The clauses that differ after the same move in another run. A node stores its commit index lazily, so the
         * value after a restart depends on timing. That index therefore counts only if the move has changed it.
         */
        public List<String> compareWith(Change other) {
            return after.compareWith(other.after, commits() || other.commits());
        }

        private boolean commits() {
            return before != null && !before.commit.equals(after.commit);
        }
    }

    /** The clauses that differ from the other's. A vote alone does not count until it has an effect. */
    private List<String> compareWith(NodeSummary other, boolean withCommit) {
        var own = List.of(response, read, role, log);
        var theirs = List.of(other.response, other.read, other.role, other.log);
        var different = new ArrayList<String>();
        for (int i = 0; i < own.size(); i++) {
            if (!own.get(i).equals(theirs.get(i))) {
                different.add(own.get(i));
            }
        }
        if (withCommit && !commit.equals(other.commit)) {
            different.add(commit);
        }
        if (!different.isEmpty() && !vote.equals(other.vote)) {
            different.addFirst(vote);
        }
        return different;
    }
}

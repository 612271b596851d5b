package turtlelab.labctl.motion;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.join.motion.Sight;

/**
 * A formatter of the differences between two sets of Raft status reports, as clauses.
 */
final class Changes {

    private Changes() {}

    static List<String> ofRoles(Map<String, Sight> before, Map<String, Sight> after) {
        return Stream.concat(
                        of(before, after, Changes::role).stream(),
                        of(before, after, Changes::vote).stream())
                .toList();
    }

    static List<String> ofLogs(Map<String, Sight> before, Map<String, Sight> after) {
        return of(before, after, Changes::log);
    }

    private static List<String> of(
            Map<String, Sight> before, Map<String, Sight> after, Function<Sight, String> words) {
        var changes = new ArrayList<String>();
        after.forEach(
                (name, now) -> {
                    var then = before.get(name);
                    var clause = words.apply(now);
                    if (then != null && !clause.isEmpty() && !clause.equals(words.apply(then))) {
                        changes.add(name + " " + clause);
                    }
                });
        return changes;
    }

    private static String role(Sight sight) {
        var standing = sight.standing();
        long term = standing.term();
        return switch (standing.office()) {
            case LEADER -> "leads in term " + term;
            case CANDIDATE -> "is a candidate in term " + term;
            case ASKING -> "starts a pre-vote for term " + (term + 1);
            case FOLLOWER, LEARNER ->
                    standing.leader().isEmpty()
                            ? "knows no leader in term " + term
                            : "follows " + name(standing.leader(), sight) + " in term " + term;
        };
    }

    /**
 * Empty unless the vote is for another node, since a candidate always votes for itself.
 */
    private static String vote(Sight sight) {
        var standing = sight.standing();
        return standing.vote().isEmpty() || standing.vote().equals(standing.self())
                ? ""
                : "votes for " + name(standing.vote(), sight) + " in term " + standing.term();
    }

    private static String name(String id, Sight sight) {
        return sight.names().getOrDefault(id, id);
    }

    private static String log(Sight sight) {
        return "has written %d and committed %d"
                .formatted(sight.log().last(), sight.log().commit());
    }
}

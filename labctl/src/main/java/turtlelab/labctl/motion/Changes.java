package turtlelab.labctl.motion;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import turtlelab.join.motion.Sight;

/** What has changed between two looks at the nodes, as clauses. */
final class Changes {

    private Changes() {}

    static List<String> ofRoles(Map<String, Sight> before, Map<String, Sight> after) {
        return of(before, after, Changes::role);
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
                    if (then != null && !words.apply(then).equals(words.apply(now))) {
                        changes.add(name + " " + words.apply(now));
                    }
                });
        return changes;
    }

    private static String role(Sight sight) {
        var standing = sight.standing();
        var role =
                switch (standing.office()) {
                    case LEADER -> "leads";
                    case CANDIDATE -> "is a candidate";
                    case ASKING -> "asks whether it could win";
                    case FOLLOWER, LEARNER -> following(sight);
                };
        return role + " in term " + standing.term();
    }

    private static String following(Sight sight) {
        var standing = sight.standing();
        if (!standing.leader().isEmpty()) {
            return "follows " + sight.names().getOrDefault(standing.leader(), standing.leader());
        }
        return standing.vote().isEmpty()
                ? "knows no leader"
                : "knows no leader, and has voted for "
                        + sight.names().getOrDefault(standing.vote(), standing.vote());
    }

    private static String log(Sight sight) {
        return "has written %d and committed %d"
                .formatted(sight.log().last(), sight.log().commit());
    }
}

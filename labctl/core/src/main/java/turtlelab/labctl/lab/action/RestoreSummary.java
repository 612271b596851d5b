package turtlelab.labctl.lab.action;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RangeQuery;
import turtlelab.labctl.client.NodeResult;
import turtlelab.labctl.lab.LiveLab;

/** A description of what a cluster has right after a restore. It asks the cluster, and so shows what clients get. */
public record RestoreSummary(LiveLab lab) {
    private static final Pattern ALARM = Pattern.compile("alarm:(\\w+)");

    /** What the first node has told. */
    record Contents(long revision, long keys, int leases, List<String> alarms) {
        List<String> describe() {
            var summary = "restored: revision %d, %s, %s, %s"
                    .formatted(
                            revision,
                            count(keys, "key"),
                            count(leases, "lease"),
                            alarms.isEmpty() ? "no alarm" : "alarm " + String.join(" and ", alarms));
            return leases == 0
                    ? List.of(summary)
                    : List.of(
                            summary,
                            "a restored lease expires with its keys, unless a client keeps it alive:"
                                    + " see `labctl ctl lease list`");
        }

        private static String count(long number, String noun) {
            return number + " " + noun + (number == 1 ? "" : "s");
        }
    }

    /** The lines for the user. */
    public List<String> describe() {
        return switch (lab.client(lab.spec().nodes().getFirst()).call(RestoreSummary::fetch)) {
            case NodeResult.Success<Contents>(var contents) -> contents.describe();
            case NodeResult.Failure<Contents>(var reason) ->
                List.of("restored, but the keys could not be counted (%s)".formatted(reason));
        };
    }

    private static Contents fetch(GatewayCluster node) throws IOException, GatewayException {
        var keys = node.keys().read(RangeQuery.ofPrefix("").countOnly());
        var alarms = ALARM.matcher(String.join(" ", node.statusErrors()))
                .results()
                .map(it -> it.group(1))
                .distinct()
                .toList();
        return new Contents(keys.revision(), keys.count(), node.keys().leases().size(), alarms);
    }
}

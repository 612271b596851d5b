package turtlelab.labctl.timeline;

import java.util.ArrayList;
import java.util.List;
import turtlelab.labctl.fault.model.OutageKind;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** A count of what a process has met in a scenario. */
public final class OutageTally {
    private OutageTally() {}

    /** One line that names only what it has met. */
    public static String describe(Timeline timeline, String process, List<OutageVerdict> verdicts) {
        var history = timeline.clients();
        if (history.count(process, Kind.CONNECTION) == 0 && history.hasSeenAll(process)) {
            return process + " met nothing: no request reached the cluster through its endpoints";
        }
        var met = new ArrayList<String>();
        if (history.isEncrypted()) {
            add(met, history.count(process, Kind.CONNECTION_LOST), "lost connection", "lost connections");
        }
        long leases = history.endedLeasesOf(process).stream()
                .filter(it -> it.hasExpired() && it.wasUsed())
                .count();
        add(met, leases, "expired lease", "expired leases");
        add(met, history.count(process, Kind.WATCH_BROKEN), "broken watch", "broken watches");
        add(met, history.count(process, Kind.WATCH_COMPACTED), "compacted watch", "compacted watches");
        add(met, countIsolations(verdicts, process), "isolated member", "isolated members");
        add(met, history.count(process, Kind.CONNECTION_SILENCED), "silent connection", "silent connections");
        add(met, history.count(process, Kind.RESPONSE_LOST), "lost response", "lost responses");
        add(met, history.count(process, Kind.TOKEN_REFUSED), "refused token", "refused tokens");
        var line = process + " met " + (met.isEmpty() ? "no outage" : String.join(", ", met));
        if (history.isEncrypted()) {
            return line + "; TLS hides its leases, watches and requests";
        }
        return history.hasSeenAll(process) ? line : line + ", as far as its traffic could be read";
    }

    /** An isolation counts only if it has touched something of the process. */
    private static long countIsolations(List<OutageVerdict> verdicts, String process) {
        return verdicts.stream()
                .filter(it -> it.process().equals(process) && !it.touched().isEmpty())
                .filter(it -> it.outage().target().kind() == OutageKind.ISOLATE_MEMBER)
                .count();
    }

    private static void add(List<String> met, long number, String one, String several) {
        if (number > 0) {
            met.add(count(number, one, several));
        }
    }

    static String count(long number, String one, String several) {
        return number + " " + (number == 1 ? one : several);
    }
}

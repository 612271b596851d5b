package turtlelab.features.timeline;

import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** A count of what a process has met in a scenario. */
public final class OutageTally {
    private OutageTally() {}

    public static String describe(Timeline timeline, String process) {
        var history = timeline.clients();
        if (history.count(process, Kind.CONNECTION) == 0 && history.hasSeenAll(process)) {
            return process + " met nothing: no request reached the cluster through its endpoints";
        }
        var silences =
                count(history.count(process, Kind.CONNECTION_SILENCED), "silent connection", "silent connections");
        if (history.isEncrypted()) {
            return "%s met %s and %s; TLS hides its leases, watches and requests"
                    .formatted(
                            process,
                            count(history.count(process, Kind.CONNECTION_LOST), "lost connection", "lost connections"),
                            silences);
        }
        long leases = history.endedLeasesOf(process).stream()
                .filter(it -> it.hasExpired() && it.wasUsed())
                .count();
        long isolations = timeline.faults().stream()
                .filter(it -> it.effect() == FaultSpan.Effect.MEMBER_OUTAGE
                        && it.lanes().contains(process))
                .count();
        return process
                + (history.hasSeenAll(process) ? " met " : " met at least ")
                + String.join(
                        ", ",
                        count(leases, "expired lease", "expired leases"),
                        count(history.count(process, Kind.WATCH_BROKEN), "broken watch", "broken watches"),
                        count(history.count(process, Kind.WATCH_COMPACTED), "compacted watch", "compacted watches"),
                        count(isolations, "isolated member", "isolated members"),
                        silences,
                        count(history.count(process, Kind.RESPONSE_LOST), "lost response", "lost responses"),
                        count(history.count(process, Kind.TOKEN_REFUSED), "refused token", "refused tokens"));
    }

    static String count(long number, String one, String several) {
        return number + " " + (number == 1 ? one : several);
    }
}

package turtlelab.node.soak;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import turtlelab.node.soak.client.SoakClients;
import turtlelab.node.soak.cluster.SoakCluster;
import turtlelab.node.soak.cluster.SoakMember;

/** The statistics table of a soak run. */
record SoakReport(
        SoakCounters soakCounters, SoakClients clients, SoakLeaderMonitor leaderMonitor, SoakCluster soakCluster) {
    private static final Pattern RESIDENT = Pattern.compile("(?m)^process_resident_memory_bytes (\\S+)");

    void print() throws InterruptedException {
        lines().forEach((what, figure) -> System.out.printf("%-32s %s%n", what, figure));
    }

    private Map<String, String> lines() throws InterruptedException {
        var lines = new LinkedHashMap<String, String>();
        for (var done : SoakCounters.Done.values()) {
            lines.put(done.label(), "" + soakCounters.of(done));
        }
        lines.put("writes acknowledged", "" + clients.acknowledged());
        lines.put("indeterminate writes", "" + clients.unknown());
        lines.put("elections", "" + leaderMonitor.elections());
        lines.put("longest time without a leader", "%.1f s".formatted(leaderMonitor.longestSeconds()));
        for (var member : soakCluster.all()) {
            lines.put("memory of " + member.name(), memory(member));
        }
        return lines;
    }

    private static String memory(SoakMember member) throws InterruptedException {
        try {
            var figure = RESIDENT.matcher(member.node().fetch("/metrics"));
            return figure.find() ? ((long) Double.parseDouble(figure.group(1)) >> 20) + " MB" : "unknown";
        } catch (IOException _) {
            return "none: it is down";
        }
    }
}

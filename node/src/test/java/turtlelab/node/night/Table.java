package turtlelab.node.night;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import turtlelab.node.night.client.Clients;
import turtlelab.node.night.cluster.Turtle;
import turtlelab.node.night.cluster.Turtles;

/**
 * The statistics table of a soak run.
 */
record Table(Tally tally, Clients clients, Reign reign, Turtles turtles) {
    private static final Pattern RESIDENT =
            Pattern.compile("(?m)^process_resident_memory_bytes (\\S+)");

    void print() throws InterruptedException {
        lines().forEach((what, figure) -> System.out.printf("%-32s %s%n", what, figure));
    }

    private Map<String, String> lines() throws InterruptedException {
        var lines = new LinkedHashMap<String, String>();
        for (var done : Tally.Done.values()) {
            lines.put(done.words(), "" + tally.of(done));
        }
        lines.put("writes acknowledged", "" + clients.acknowledged());
        lines.put("indeterminate writes", "" + clients.unknown());
        lines.put("elections", "" + reign.elections());
        lines.put("longest time without a leader", "%.1f s".formatted(reign.longestSeconds()));
        for (var member : turtles.all()) {
            lines.put("memory of " + member.name(), memory(member));
        }
        return lines;
    }

    private static String memory(Turtle member) throws InterruptedException {
        try {
            var figure = RESIDENT.matcher(member.node().answer("/metrics"));
            return figure.find()
                    ? ((long) Double.parseDouble(figure.group(1)) >> 20) + " MB"
                    : "unknown";
        } catch (IOException _) {
            return "none: it is down";
        }
    }
}

package turtlelab.labctl.cli.open;

import static java.util.Comparator.comparingLong;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.join.base.Json;
import turtlelab.join.motion.Pace;
import turtlelab.labctl.client.NodeStatus;
import turtlelab.labctl.fault.Faults;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.look.EffectiveSettings;
import turtlelab.labctl.lab.look.Look;
import turtlelab.labctl.lab.look.NodeReport;
import turtlelab.labctl.render.Colours;
import turtlelab.labctl.render.Progress;
import turtlelab.labctl.render.Sizes;
import turtlelab.labctl.render.Table;
import turtlelab.labctl.render.Terminal;

/**
 * A formatter of a lab's status, as a table or as JSON.
 */
public final class Printed {

    private static final Map<String, Colours.Colour> MEANING =
            Map.of(
                    "healthy", Colours.Colour.GREEN,
                    "unhealthy", Colours.Colour.YELLOW,
                    "paused", Colours.Colour.YELLOW,
                    "corrupt", Colours.Colour.RED,
                    "removed", Colours.Colour.RED,
                    "unreachable", Colours.Colour.RED,
                    "stopped", Colours.Colour.RED);

    private static final String ROOM =
            """
            The database is full, so writes fail. Compact old revisions, then disarm the alarm:
              labctl ctl compaction %d
              labctl ctl defrag
              labctl ctl alarm disarm
            """;

    private Printed() {}

    /** The table's lines. */
    public static List<String> table(Look look, Terminal terminal) {
        var table =
                new Table(
                        "NAME", "ID", "ROLE", "TERM", "COMMIT", "APPLIED", "HEALTH", "PID", "RSS");
        look.reports().forEach(report -> table.row(cells(report)));
        var lines = table.lines(terminal.width());
        var painted = terminal.colours() ? Colours.paint(lines, MEANING) : lines;
        return Stream.concat(painted.stream(), remarks(look)).toList();
    }

    /**
 * A line with the lab's settings; empty if all are defaults.
 */
    public static String settings(LiveLab lab, Look look) {
        var words =
                lab.driver() instanceof MachineDriver
                        ? EffectiveSettings.of(lab, look).toString()
                        : lab.lab().settings().toString();
        return words.isEmpty() ? "" : "settings: %s%n".formatted(words);
    }

    /**
 * Recovery instructions if the database is full; otherwise empty.
 */
    public static String room(Look look) {
        return look.reports().stream()
                .filter(NodeReport::isFull)
                .flatMap(report -> report.status().stream())
                .max(comparingLong(NodeStatus::revision))
                .map(status -> ROOM.formatted(status.revision()))
                .orElse("");
    }

    /**
 * The fixes for nodes that need attention, which do not fit into the table.
 */
    private static Stream<String> remarks(Look look) {
        return look.reports().stream()
                .filter(NodeReport::needsAHand)
                .map(report -> report.node().name() + ": " + report.reason());
    }

    private static String[] cells(NodeReport report) {
        var status = report.status();
        var process = report.process();
        return new String[] {
            report.node().name(),
            status.map(it -> Long.toHexString(it.memberId())).orElse("-"),
            report.role(),
            status.map(it -> String.valueOf(it.term())).orElse("-"),
            status.map(it -> String.valueOf(it.commitIndex())).orElse("-"),
            status.map(it -> String.valueOf(it.appliedIndex())).orElse("-"),
            report.health().toString(),
            process.map(it -> String.valueOf(it.pid())).orElse("-"),
            process.map(it -> Sizes.of(it.residentBytes())).orElse("-"),
        };
    }

    /** One object per node; what is not known is left out. */
    public static String json(LiveLab lab, Look look) {
        var nodes = JsonNodeFactory.instance.arrayNode();
        var faults = new Faults(lab, Progress.silent()).inForce();
        var pace = lab.lodge().pace();
        var settings = EffectiveSettings.of(lab, look).byNode();
        for (var report : look.reports()) {
            var json = nodes.addObject();
            fill(json, lab, report, settings.getOrDefault(report.node().name(), Map.of()));
            if (pace != Pace.FULL) {
                json.put("time", pace.toString());
            }
            faults.stream()
                    .filter(it -> it.touches(report.node().name()))
                    .forEach(it -> json.withArray("faults").add(it.words()));
        }
        return Json.pretty(nodes);
    }

    private static void fill(
            ObjectNode json, LiveLab lab, NodeReport report, Map<String, String> settings) {
        json.put("name", report.node().name());
        json.put("clientUrl", lab.endpoint(report.node()));
        json.put("health", report.health().toString());
        if (!report.reason().isEmpty()) {
            json.put("reason", report.reason());
        }
        if (!settings.isEmpty()) {
            var object = json.putObject("settings");
            settings.forEach((flag, value) -> object.put(flag, value));
        }
        report.status()
                .ifPresent(
                        status -> {
                            json.put("id", Long.toHexString(status.memberId()));
                            json.put("role", report.role());
                            json.put("term", status.term());
                            json.put("commitIndex", status.commitIndex());
                            json.put("appliedIndex", status.appliedIndex());
                            json.put("revision", status.revision());
                            json.put("version", status.version());
                        });
        report.process()
                .ifPresent(
                        process -> {
                            json.put("pid", process.pid());
                            json.put("rssBytes", process.residentBytes());
                        });
    }
}

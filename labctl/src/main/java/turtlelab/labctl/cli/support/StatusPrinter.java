package turtlelab.labctl.cli.support;

import static java.util.Comparator.comparingLong;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.common.base.Json;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterSplit;
import turtlelab.labctl.lab.status.EffectiveSettings;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.AnsiColours;
import turtlelab.labctl.render.SizeFormat;
import turtlelab.labctl.render.Terminal;
import turtlelab.labctl.render.TerminalTable;
import turtlelab.labctl.slowmotion.RuleSwitch;

/** A formatter of a lab's status, as a table or as JSON. */
public final class StatusPrinter {

    private static final Map<String, AnsiColours.Colour> HEALTH_COLOURS = Map.of(
            "healthy", AnsiColours.Colour.GREEN,
            "unhealthy", AnsiColours.Colour.YELLOW,
            "paused", AnsiColours.Colour.YELLOW,
            "corrupt", AnsiColours.Colour.RED,
            "removed", AnsiColours.Colour.RED,
            "unreachable", AnsiColours.Colour.RED,
            "stopped", AnsiColours.Colour.RED);

    private static final String NOSPACE_ADVICE = """
            The database is full, so writes fail. Compact old revisions, then disarm the alarm:
              labctl ctl compaction %d
              labctl ctl defrag
              labctl ctl alarm disarm
            """;

    private StatusPrinter() {}

    /** The table's lines. */
    public static List<String> table(LabStatus probe, Terminal terminal) {
        var table = new TerminalTable("NAME", "ID", "ROLE", "TERM", "COMMIT", "APPLIED", "HEALTH", "PID", "RSS");
        probe.reports().forEach(report -> table.row(cells(report)));
        var lines = table.lines(terminal.width());
        var painted = terminal.colours() ? AnsiColours.paint(lines, HEALTH_COLOURS) : lines;
        return Stream.concat(painted.stream(), remarks(probe)).toList();
    }

    /** A line with the lab's settings; empty if all are defaults. */
    public static String settings(LiveLab lab, LabStatus probe) {
        var text = lab.driver() instanceof MachineDriver
                ? EffectiveSettings.of(lab, probe).toString()
                : lab.spec().settings().toString();
        return text.isEmpty() ? "" : "settings: %s%n".formatted(text);
    }

    /** A line with the versions of real etcd; empty for turtled. */
    public static String versions(LiveLab lab, LabStatus probe) {
        var names = new TreeMap<String, List<String>>();
        for (var report : probe.reports()) {
            report.status()
                    .map(NodeStatus::version)
                    .filter(it -> !it.isEmpty())
                    .ifPresent(it -> names.computeIfAbsent(it, _ -> new ArrayList<>())
                            .add(report.node().name()));
        }
        return lab.spec().engine() != Engine.ETCD || names.isEmpty()
                ? ""
                : names.entrySet().stream()
                        .map(it -> "etcd %s on %s".formatted(it.getKey(), String.join(", ", it.getValue())))
                        .collect(Collectors.joining("; ", "versions: ", "\n"));
    }

    /** Recovery instructions if the database is full; otherwise empty. */
    public static String noSpaceAdvice(LabStatus probe) {
        return probe.reports().stream()
                .filter(NodeReport::isFull)
                .flatMap(report -> report.status().stream())
                .max(comparingLong(NodeStatus::revision))
                .map(status -> NOSPACE_ADVICE.formatted(status.revision()))
                .orElse("");
    }

    /** The fixes for nodes that need attention, which do not fit into the table. */
    private static Stream<String> remarks(LabStatus probe) {
        var ofNodes = probe.reports().stream()
                .filter(NodeReport::needsIntervention)
                .map(report -> report.node().name() + ": " + report.reason());
        return Stream.concat(probe.split().map(ClusterSplit::cause).stream(), ofNodes);
    }

    /** The repairs for separate clusters and for nodes that have failed. */
    public static List<String> fixes(LabStatus probe) {
        var failed = probe.reports().stream().filter(NodeReport::hasFailed).map(NodeReport::failureFix);
        return Stream.concat(probe.split().map(ClusterSplit::repair).stream(), failed)
                .map("fix: "::concat)
                .toList();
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
            process.map(it -> SizeFormat.of(it.residentBytes())).orElse("-"),
        };
    }

    /** One object per node; what is not known is left out. */
    public static String json(LiveLab lab, LabStatus probe) {
        var nodes = JsonNodeFactory.instance.arrayNode();
        var faults = LabProvider.of(lab).activeFaults();
        var clockSpeed = lab.faultDaemon().pace();
        var settings = EffectiveSettings.of(lab, probe).byNode();
        for (var report : probe.reports()) {
            var json = nodes.addObject();
            fill(json, lab, report, settings.getOrDefault(report.node().name(), Map.of()));
            probe.split().ifPresent(it -> json.put("split", it.cause()));
            new RuleSwitch(lab).find().ifPresent(it -> json.put("ruleOff", it.toString()));
            if (clockSpeed != ClockSpeed.FULL) {
                json.put("time", clockSpeed.toString());
            }
            faults.stream()
                    .filter(it -> it.touches(report.node().name()))
                    .forEach(it -> json.withArray("faults").add(it.words()));
        }
        return Json.pretty(nodes);
    }

    private static void fill(ObjectNode json, LiveLab lab, NodeReport report, Map<String, String> settings) {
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
        report.status().ifPresent(status -> {
            json.put("id", Long.toHexString(status.memberId()));
            if (status.clusterId() != 0) {
                json.put("clusterId", Long.toHexString(status.clusterId()));
            }
            json.put("role", report.role());
            json.put("term", status.term());
            json.put("commitIndex", status.commitIndex());
            json.put("appliedIndex", status.appliedIndex());
            json.put("revision", status.revision());
            json.put("version", status.version());
        });
        report.process().ifPresent(process -> {
            json.put("pid", process.pid());
            json.put("rssBytes", process.residentBytes());
        });
    }
}

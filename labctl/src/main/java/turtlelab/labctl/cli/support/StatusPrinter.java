package turtlelab.labctl.cli.support;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import turtlelab.classroom.slowmotion.RuleSwitch;
import turtlelab.common.base.Json;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.text.Printable;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.diagnosis.Cause;
import turtlelab.labctl.lab.diagnosis.LabDiagnosis;
import turtlelab.labctl.lab.diagnosis.RepairStep;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.lab.status.ClusterSplit;
import turtlelab.labctl.lab.status.EffectiveSettings;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.MemberReport;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.AnsiColours;
import turtlelab.labctl.render.SizeFormat;
import turtlelab.labctl.render.Terminal;
import turtlelab.labctl.render.TerminalTable;

/** A formatter of a lab's status, as a table or as JSON. */
public final class StatusPrinter {

    private static final Map<String, AnsiColours.Colour> HEALTH_COLOURS = Map.of(
            "healthy",
            AnsiColours.Colour.GREEN,
            "unhealthy",
            AnsiColours.Colour.YELLOW,
            "paused",
            AnsiColours.Colour.YELLOW,
            "corrupt",
            AnsiColours.Colour.RED,
            "removed",
            AnsiColours.Colour.RED,
            "unreachable",
            AnsiColours.Colour.RED,
            "unstarted",
            AnsiColours.Colour.RED,
            "stopped",
            AnsiColours.Colour.RED);

    private StatusPrinter() {}

    /** A row for each of these nodes and for each member that is no node, then what does not fit into a row. */
    public static List<String> table(
            LabStatus snapshot, LabDiagnosis diagnosis, List<NodeSpec> nodes, Terminal terminal) {
        var probe = diagnosis.status().orElse(snapshot);
        var table = new TerminalTable("NAME", "ID", "ROLE", "TERM", "COMMIT", "APPLIED", "HEALTH", "PID", "RSS")
                .withOptional("RSS", "PID", "APPLIED", "COMMIT", "ID", "TERM");
        var reports = nodes.stream().map(probe::report).toList();
        reports.forEach(report -> table.row(cells(report, probe)));
        if (nodes.size() == probe.reports().size()) {
            probe.otherMembers().forEach(member -> table.row(cells(member)));
        }
        var rows = table.lines(terminal.width());
        var lines = new ArrayList<>(terminal.colours() ? AnsiColours.paint(rows, HEALTH_COLOURS) : rows);
        probe.split().map(ClusterSplit::cause).or(probe::describeQuorum).ifPresent(lines::add);
        for (var finding : diagnosis.findings()) {
            boolean isShown = finding.node().map(nodes::contains).orElse(true);
            if (isShown
                    && (finding.isProblem()
                            || finding.cause() == Cause.REMOVED
                            || !finding.details().isEmpty())
                    && !lines.contains(finding.describe())) {
                lines.addAll(finding.describeInFull());
            }
        }
        return lines;
    }

    /** The diagnosis of a snapshot that shows a flaw. Otherwise no more evidence is gathered. */
    public static LabDiagnosis diagnose(LiveLab lab, LabStatus probe) {
        return probe.isFlawless() ? LabDiagnosis.NONE : LabProvider.of(lab).diagnose(probe);
    }

    /** The lines with the next steps of the repair; empty if there is nothing to repair. */
    public static String fix(LabStatus probe, LabDiagnosis diagnosis) {
        var full = probe.reports().stream().anyMatch(NodeReport::isFull)
                ? "The NOSPACE alarm is raised, so writes fail.\n"
                : "";
        return diagnosis.plan().isEmpty() ? "" : full + "fix: " + diagnosis.fix() + "\n";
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

    private static String[] cells(MemberReport report) {
        var status = report.status();
        return new String[] {
            report.member().name().isEmpty()
                    ? "-"
                    : Printable.line(report.member().name()),
            report.member().hex(),
            report.role(),
            number(status, NodeStatus::term),
            number(status, NodeStatus::commitIndex),
            number(status, NodeStatus::appliedIndex),
            report.health().toString(),
            "-",
            "-"
        };
    }

    private static String number(Optional<NodeStatus> status, Function<NodeStatus, Long> field) {
        return status.map(field).map(String::valueOf).orElse("-");
    }

    private static String[] cells(NodeReport report, LabStatus probe) {
        var status = report.status();
        var process = report.process();
        return new String[] {
            report.node().name(),
            status.map(it -> Long.toHexString(it.memberId()))
                    .or(() -> probe.member(report.node()).map(it -> it.member().hex()))
                    .orElse("-"),
            report.role(),
            number(status, NodeStatus::term),
            number(status, NodeStatus::commitIndex),
            number(status, NodeStatus::appliedIndex),
            report.health().toString(),
            process.map(it -> String.valueOf(it.pid())).orElse("-"),
            process.map(it -> SizeFormat.of(it.residentBytes())).orElse("-"),
        };
    }

    /** One object per node; what is not known is left out. */
    public static String json(LiveLab lab, LabStatus snapshot, List<NodeSpec> shown, List<Diagnostic> notes) {
        var diagnosis = diagnose(lab, snapshot);
        var probe = diagnosis.status().orElse(snapshot);
        var nodes = JsonNodeFactory.instance.arrayNode();
        var faults = LabProvider.of(lab).activeFaults();
        var clockSpeed = lab.faultDaemon().pace();
        var settings = EffectiveSettings.of(lab, probe).byNode();
        for (var node : shown) {
            var report = probe.report(node);
            var json = nodes.addObject();
            fill(json, lab, report, settings.getOrDefault(report.node().name(), Map.of()));
            json.put("voting", probe.member(node).filter(probe::isVoting).isPresent());
            probe.member(node)
                    .filter(_ -> !json.has("id"))
                    .ifPresent(it -> json.put("id", it.member().hex()));
            var cluster = json.putObject("cluster");
            fillCluster(cluster, probe);
            fillDiagnosis(cluster, diagnosis);
            notes.forEach(it -> cluster.withArray("notes")
                    .addObject()
                    .put("text", it.what())
                    .put("fix", it.fix()));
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

    /** The output is an array of nodes, so each of them repeats what is known about the cluster. */
    private static void fillCluster(ObjectNode json, LabStatus probe) {
        json.put("isHealthy", probe.isHealthy());
        probe.leader().ifPresent(it -> json.put("leaderName", it.node().name()));
        if (probe.members().isEmpty()) {
            return;
        }
        var voters = probe.voters();
        json.put("voters", voters.count()).put("quorum", voters.quorum()).put("voting", voters.voting());
        var others = json.putArray("otherMembers");
        for (var other : probe.otherMembers()) {
            var member = others.addObject()
                    .put("id", other.member().hex())
                    .put("name", other.member().name());
            member.put("role", other.role()).put("health", other.health().toString());
            other.member().peerUrls().forEach(member.putArray("peerUrls")::add);
        }
    }

    private static void fillDiagnosis(ObjectNode json, LabDiagnosis diagnosis) {
        var causes = json.putArray("causes");
        for (var finding : diagnosis.findings()) {
            var cause = causes.addObject().put("cause", finding.cause().id());
            finding.node().ifPresent(it -> cause.put("node", it.name()));
            cause.put("evidence", finding.evidence());
            finding.details().forEach(it -> cause.withArray("details").add(it));
        }
        var plan = json.putArray("plan");
        diagnosis.plan().forEach(it -> fillStep(plan.addObject(), it));
    }

    private static void fillStep(ObjectNode entry, RepairStep step) {
        entry.put("action", step.action().id());
        step.command().forEach(entry.putArray("command")::add);
        entry.put("text", step.describe()).put("loss", step.loss().id());
        step.choices().forEach(it -> fillStep(entry.withArray("choices").addObject(), it));
    }
}

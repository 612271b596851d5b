package turtlelab.classroom.slowmotion;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import turtlelab.common.base.Clock;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.common.labcontrol.CrashDetection;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.ExerciseOptions;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;

/** A set of connections to the Raft inspectors of all running, unpaused nodes. Not thread-safe. */
final class ClusterInspector implements Closeable {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final LiveLab lab;
    private final Map<String, InspectorConnection> connections = new LinkedHashMap<>();
    private final Set<String> unresponsive = new HashSet<>();

    private ClusterInspector(LiveLab lab) {
        this.lab = lab;
    }

    /** Nodes that have no socket yet, or none any more, are left out. */
    static ClusterInspector of(LiveLab lab) {
        var inspector = new ClusterInspector(lab);
        for (var node : lab.spec().nodes()) {
            if (lab.process(node).filter(it -> !it.paused()).isPresent()) {
                inspector.connect(node);
            }
        }
        return inspector;
    }

    private void connect(NodeSpec node) {
        try {
            connections.put(node.name(), InspectorConnection.open(lab, node));
        } catch (IOException _) { // it is starting or exiting
            return;
        }
    }

    /** The reports by node name. A node that fails to respond is not queried again. */
    Map<String, RaftStatusReport> poll() {
        return pollAll(RaftStatusReport.REQUEST);
    }

    /** The same with the last entries of each log. */
    Map<String, RaftStatusReport> pollWithEntries() {
        return pollAll(RaftStatusReport.request(0, 0));
    }

    /** Lets the election timer of a node expire; false if it does not respond. */
    boolean expireTimer(String node) {
        return ask(node, RaftStatusReport.EXPIRE_TIMER).isPresent();
    }

    /**
     * Lets the minimum election timeout pass at the followers of a leader that is gone. In running time, it has passed
     * for all of them when the first one times out, so they no longer ignore requests for their vote.
     */
    void advanceLeaderlessTimers() {
        if (new ExerciseOptions(lab.folder()).crashDetection() != CrashDetection.TIMEOUT) {
            return;
        }
        var reports = poll();
        reports.forEach((node, report) -> {
            var leader = reports.get(report.nameOf(report.standing().leader()));
            boolean isGone = leader == null || leader.standing().office() != RaftStatusReport.RaftRole.LEADER;
            if (isGone && !report.standing().leader().isEmpty()) {
                var _ = ask(node, RaftStatusReport.ADVANCE_TIMER);
            }
        });
    }

    private Map<String, RaftStatusReport> pollAll(String request) {
        var reports = new LinkedHashMap<String, RaftStatusReport>();
        for (var node : connections.keySet()) {
            ask(node, request).ifPresent(it -> reports.put(node, it));
        }
        return reports;
    }

    private Optional<RaftStatusReport> ask(String node, String request) {
        var connection = connections.get(node);
        if (connection == null || unresponsive.contains(node)) {
            return Optional.empty();
        }
        try {
            connection.send(request);
            return Optional.of(connection.receive(TIMEOUT));
        } catch (IOException _) {
            unresponsive.add(node);
            return Optional.empty();
        }
    }

    /**
     * The reports, after verifying that all members follow the lab clock: a leader with a slower
     * clock than its followers' would trust its leadership for too long.
     *
     * @throws LabException if one does not
     */
    Map<String, RaftStatusReport> requireSharedClock() {
        long before = Clock.SYSTEM.nanos();
        var reports = poll();
        long after = Clock.SYSTEM.nanos();
        for (var node : lab.spec().nodes()) {
            var name = node.name();
            var report = reports.get(name);
            if (lab.process(node).isPresent() && lab.faultDaemon().relayModeOf(node) == RelayMode.NONE) {
                throw refusal("%s is not behind the relay", name, "`labctl restart " + name + "`");
            }
            if (unresponsive.contains(name)) {
                throw refusal("%s does not respond", name, "`labctl restart " + name + "`");
            }
            if (report != null) {
                check(name, report, before, after);
            }
        }
        return reports;
    }

    private void check(String name, RaftStatusReport report, long before, long after) {
        var timing = report.timing();
        if (!timing.followsLab() || timing.machine() - before < 0 || timing.machine() - after > 0) {
            throw refusal("%s does not follow the lab clock", name, "`labctl restart " + name + "`");
        }
        var nodes = lab.spec().nodes().stream().map(NodeSpec::name).toList();
        for (var member : report.names().values()) {
            if (!nodes.contains(member)) {
                throw refusal("the member %s is not a node of this lab", member, "removing it");
            }
        }
    }

    private static LabException refusal(String why, String name, String fix) {
        return LabException.refused(why.replace("%s", name) + ", so the speed is unchanged: " + fix + " fixes this");
    }

    @Override
    public void close() throws IOException {
        for (var entry : connections.values()) {
            entry.close();
        }
    }
}

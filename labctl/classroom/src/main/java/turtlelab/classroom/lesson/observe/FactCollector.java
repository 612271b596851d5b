package turtlelab.classroom.lesson.observe;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.check.CheckKeyword;
import turtlelab.classroom.lesson.check.LabFact;
import turtlelab.classroom.lesson.check.ObservedLab;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.client.RangeQuery;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.relay.RelayLink;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.ExitError;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeHealth;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.provider.LabProvider;

/** A collector of the {@link LabFact}s that every observation has. */
final class FactCollector {

    private static final Duration MAX_SKEW = Duration.ofSeconds(30);

    private final LiveLab lab;
    private final Lesson lesson;
    private final Map<String, String> facts = new ConcurrentHashMap<>();

    FactCollector(LiveLab lab, Lesson lesson) {
        this.lab = lab;
        this.lesson = lesson;
    }

    Map<String, String> facts() {
        return facts;
    }

    private void put(String key, Optional<?> value) {
        value.ifPresent(it -> facts.put(key, it.toString()));
    }

    /** Thread-safe. */
    void addNode(NodeReport report) {
        var node = report.node();
        var process = report.process();
        var status = report.status();
        if (report.health() == NodeHealth.STOPPED || (report.health() == NodeHealth.REMOVED && process.isEmpty())) {
            put(
                    LabFact.EXIT_ERROR.key(node.name()),
                    new ClusterProbe(lab).readExitError(node).map(ExitError::message));
        }
        if (report.knowsALeader() && !report.isHealthy()) {
            facts.put(LabFact.UNHEALTHY.key(node.name()), report.reason());
        }
        put(LabFact.PID.key(node.name()), process.map(NodeProcess::pid));
        put(LabFact.VERSION.key(node.name()), status.map(NodeStatus::version));
    }

    void addSplit(LabStatus status) {
        status.split().ifPresent(split -> {
            var fix = LabProvider.of(lab).diagnose(status).fix();
            facts.put(LabFact.SPLIT.key(), split.cause() + (fix.isEmpty() ? "" : "; " + fix));
            split.outsiders().forEach(it -> facts.put(LabFact.OUTSIDER.key(it.name()), "yes"));
        });
    }

    /** Adds what the reader's source stores, and returns the values of the lesson's keys. */
    Map<String, String> addStore(LiveLabReader reader) {
        reader.source().flatMap(NodeReport::status).ifPresent(status -> {
            facts.put(LabFact.REVISION.key(), String.valueOf(status.revision()));
            facts.put(LabFact.ALARM.key(), status.isFull() ? "NOSPACE" : status.isCorrupt() ? "CORRUPT" : "none");
        });
        var values = new TreeMap<String, String>();
        for (var key : lesson.values(CheckKeyword.KEY)) {
            var item = reader.read(RangeQuery.of(key)).flatMap(RemoteKeySpace.Items::first);
            item.ifPresent(it -> values.put(key, ObservedLab.shorten(it.value())));
            put(LabFact.MOD_REVISION.key(key), item.map(RemoteKeySpace.Item::modified));
            put(LabFact.LEASED.key(key), item.map(it -> it.lease() != 0));
        }
        return values;
    }

    /** Adds the combined effect of the faults, however they were injected. */
    void addFaults(EffectiveFaults faults) {
        var names = lab.spec().nodes().stream().map(NodeSpec::name).toList();
        var cut = faults.linkFaults().entrySet().stream()
                .filter(it -> it.getValue().cut() || it.getValue().loss() >= 1)
                .map(Map.Entry::getKey)
                .toList();
        facts.put(LabFact.CUT_LINKS.key(), String.valueOf(cut.size()));
        for (var name : names) {
            var others = names.stream().filter(it -> !it.equals(name)).toList();
            boolean in = others.stream().allMatch(it -> cut.contains(new RelayLink(it, name)));
            boolean out = others.stream().allMatch(it -> cut.contains(new RelayLink(name, it)));
            if (Math.abs(faults.nodeFaults(name).offsetMillis()) > MAX_SKEW.toMillis()) {
                facts.put(LabFact.SKEWED_CLOCK.key(name), "yes");
            }
            if (!others.isEmpty() && (in || out)) {
                facts.put(LabFact.CUT.key(name), in && out ? "both" : in ? "in" : "out");
            }
        }
        faults.nodes(FaultKind.DISK_SLOW::equals).forEach(it -> facts.put(LabFact.SLOW_DISK.key(it), "yes"));
    }
}

package turtlelab.labctl.lesson;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.classroom.incident.AttemptRecord;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.check.CheckKeyword;
import turtlelab.classroom.lesson.check.LabFact;
import turtlelab.common.client.MetricSample;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.relay.RelayLink;
import turtlelab.labctl.incident.IncidentStore;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.kube.KubeControlPlane;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeHealth;
import turtlelab.labctl.lab.status.NodeReport;

/** A collector of the {@link LabFact}s that a lesson's clauses need, for one observation. */
final class FactCollector {
    private static final Pattern SELECTOR = Pattern.compile("(\\w+)(?:\\{(\\w+)=\"(.*)\"})?");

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
        if (report.health() == NodeHealth.STOPPED) {
            put(LabFact.EXIT_ERROR.key(node.name()), new ClusterProbe(lab).readExitError(node));
        }
        put(LabFact.PID.key(node.name()), process.map(NodeProcess::pid));
        put(LabFact.VERSION.key(node.name()), status.map(NodeStatus::version));
        if (status.isPresent() && lesson.checks(CheckKeyword.METRIC)) {
            var text = lab.client(node).metrics().toOptional().orElse("");
            lesson.values(CheckKeyword.METRIC)
                    .forEach(it -> put(LabFact.METRIC.key(node.name(), it), metric(text, it)));
        }
    }

    void addSplit(LabStatus status) {
        status.split()
                .ifPresent(
                        split -> {
                            facts.put(LabFact.SPLIT.key(), split.cause() + "; " + split.repair());
                            split.outsiders()
                                    .forEach(
                                            it ->
                                                    facts.put(
                                                            LabFact.OUTSIDER.key(it.name()),
                                                            "yes"));
                        });
    }

    /** The rounded sum of the selected samples. */
    private static Optional<Long> metric(String text, String selector) {
        var parts = SELECTOR.matcher(selector).results().findFirst().orElseThrow();
        return Optional.of(MetricSample.parse(text, parts.group(1)))
                .filter(it -> !it.isEmpty())
                .map(
                        all ->
                                Math.round(
                                        all.stream()
                                                .filter(
                                                        it ->
                                                                parts.group(2) == null
                                                                        || it.label(parts.group(2))
                                                                                .equals(
                                                                                        parts.group(
                                                                                                3)))
                                                .mapToDouble(MetricSample::value)
                                                .sum()));
    }

    /** Adds what this node stores, and returns the values of the lesson's keys. */
    Map<String, String> addStore(NodeSpec node, NodeStatus status) {
        var probe = new StoreProbe(lab, node);
        facts.put(LabFact.REVISION.key(), String.valueOf(status.revision()));
        facts.put(
                LabFact.ALARM.key(),
                status.isFull() ? "NOSPACE" : status.isCorrupt() ? "CORRUPT" : "none");
        lesson.values(CheckKeyword.PREFIX)
                .forEach(it -> put(LabFact.KEY_COUNT.key(it), probe.count(it)));
        if (status.isLeader()) {
            Stream.of(CheckKeyword.ALLOWED, CheckKeyword.DENIED)
                    .flatMap(it -> lesson.values(it).stream())
                    .distinct()
                    .forEach(it -> facts.put(LabFact.ACCESS.key(it), probe.access(it)));
            if (lesson.checks(CheckKeyword.LEASED)) {
                put(LabFact.LEASE.key(), probe.longestLease());
            }
        }
        var values = new TreeMap<String, String>();
        for (var key : lesson.values(CheckKeyword.KEY)) {
            var version = probe.get(key, 0);
            version.ifPresent(it -> values.put(key, it.value()));
            put(LabFact.MOD_REVISION.key(key), version.map(StoreProbe.Version::modRevision));
            put(LabFact.LEASED.key(key), version.map(StoreProbe.Version::leased));
            if (lesson.checks(CheckKeyword.PREVIOUS)) {
                put(
                        LabFact.PREVIOUS.key(key),
                        version.flatMap(it -> probe.get(key, it.modRevision() - 1))
                                .map(StoreProbe.Version::value));
            }
        }
        return values;
    }

    /** Adds the combined effect of the faults, however they were injected. */
    void addFaults(EffectiveFaults faults) {
        var names = lab.lab().nodes().stream().map(NodeSpec::name).toList();
        var cut =
                faults.linkFaults().entrySet().stream()
                        .filter(it -> it.getValue().cut() || it.getValue().loss() >= 1)
                        .map(Map.Entry::getKey)
                        .toList();
        facts.put(LabFact.CUT_LINKS.key(), String.valueOf(cut.size()));
        for (var name : names) {
            var others = names.stream().filter(it -> !it.equals(name)).toList();
            boolean in = others.stream().allMatch(it -> cut.contains(new RelayLink(it, name)));
            boolean out = others.stream().allMatch(it -> cut.contains(new RelayLink(name, it)));
            if (!others.isEmpty() && (in || out)) {
                facts.put(LabFact.CUT.key(name), in && out ? "both" : in ? "in" : "out");
            }
        }
        faults.nodes(FaultKind.DISK_SLOW::equals)
                .forEach(it -> facts.put(LabFact.SLOW_DISK.key(it), "yes"));
    }

    /** Adds what lies outside the nodes: snapshots, certificates, Kubernetes and the incident. */
    void addEnvironment() {
        if (lesson.checks(CheckKeyword.SNAPSHOTS)) {
            put(
                    LabFact.SNAPSHOTS.key(),
                    Optional.of(SnapshotCounter.count(new ProgressStore(lab.folder()).scratch())));
        }
        if (lesson.checks(CheckKeyword.CERTIFICATE_DAYS) && lab.lab().tls()) {
            put(
                    LabFact.CERTIFICATE_DAYS.key(),
                    lab.lab().nodes().stream()
                            .flatMap(it -> lab.certificates(it).inspect().stream())
                            .map(it -> it.defect().isEmpty() ? it.daysLeft() : 0)
                            .min(Long::compare));
        }
        if (lesson.checks(CheckKeyword.CONFIGMAP)) {
            put(
                    LabFact.CONFIG_MAPS.key(),
                    new KubeControlPlane(lab).cachedConfigMaps().map(it -> String.join(" ", it)));
        }
        if (lesson.checks(CheckKeyword.INCIDENT)) {
            var incidents = new IncidentStore(lab.folder());
            boolean isRepaired =
                    incidents
                            .last()
                            .filter(
                                    it ->
                                            it.state() == AttemptRecord.State.REPAIRED
                                                    && it.lost() == 0)
                            .isPresent();
            facts.put(
                    LabFact.INCIDENT.key(),
                    incidents.isOpen() ? "open" : isRepaired ? "repaired" : "none");
        }
    }
}

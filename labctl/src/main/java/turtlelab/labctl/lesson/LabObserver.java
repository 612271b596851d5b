package turtlelab.labctl.lesson;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.check.CheckKeyword;
import turtlelab.classroom.lesson.check.ObservedLab;
import turtlelab.common.base.InParallel;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.client.PeerPortClient;
import turtlelab.common.client.RemoteMember;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.lab.LiveLab;

/**
 * An observer that probes all nodes of a lab concurrently, collecting only what a lesson's
 * conditions need.
 */
record LabObserver(LiveLab lab, Lesson lesson) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private record NodeProbe(
            NodeSpec node, Optional<NodeProcess> process, Optional<NodeStatus> status) {
        long term() {
            return status.map(NodeStatus::term).orElse(0L);
        }
    }

    /** What is known without probing: node names and URLs. */
    static ObservedLab outline(LiveLab lab) {
        var nodes =
                lab.lab().nodes().stream()
                        .map(it -> node(lab, it, ObservedLab.State.STOPPED, 0))
                        .toList();
        return new ObservedLab(
                nodes, "", List.of(), 0, List.of(), Map.of(), ObservedLab.NO_WRITE, Map.of());
    }

    private static ObservedLab.Node node(
            LiveLab lab, NodeSpec node, ObservedLab.State state, long term) {
        return new ObservedLab.Node(
                node.name(), lab.endpoint(node), lab.urls(node).peer(), state, term);
    }

    /**
     * Probes the lab.
     *
     * @param measures whether to time a write, if a condition needs that
     */
    ObservedLab observe(boolean measures) throws InterruptedException {
        var collector = new FactCollector(lab, lesson);
        var all = InParallel.map(lab.lab().nodes(), it -> probe(it, collector));
        var responding = all.stream().filter(it -> it.status().isPresent()).toList();
        var leaders =
                responding.stream().filter(it -> it.status().orElseThrow().isLeader()).toList();
        var leading = leaders.stream().max(Comparator.comparingLong(NodeProbe::term));
        var leader = leading.map(NodeProbe::node);
        var source = leading.or(() -> responding.stream().findFirst());
        var keys = source.map(it -> collector.addStore(it.node(), it.status().orElseThrow()));
        var faults = new FaultStore(lab.faultDaemon()).effective();
        collector.addFaults(faults);
        collector.addEnvironment();
        new RaftFactCollector(lab, lesson).addTo(collector.facts());
        return new ObservedLab(
                all.stream()
                        .map(it -> node(lab, it.node(), state(it, leaders), it.term()))
                        .toList(),
                leader.map(NodeSpec::name).orElse(""),
                source.map(it -> members(it.node())).orElse(List.of()),
                lesson.checks(CheckKeyword.CLUSTERS) ? clusters(all) : 0,
                faults.faults().stream().map(Fault::words).toList(),
                keys.orElse(Map.of()),
                leader.filter(_ -> measures).map(this::writeMillis).orElse(ObservedLab.NO_WRITE),
                collector.facts());
    }

    private NodeProbe probe(NodeSpec node, FactCollector collector) {
        var process = lab.process(node);
        var status =
                process.filter(it -> !it.paused())
                        .flatMap(_ -> lab.client(node).status().toOptional());
        collector.addNode(node, process, status);
        return new NodeProbe(node, process, status);
    }

    private static ObservedLab.State state(NodeProbe probe, List<NodeProbe> leaders) {
        if (probe.process().isEmpty()) {
            return ObservedLab.State.STOPPED;
        }
        if (probe.process().get().paused()) {
            return ObservedLab.State.PAUSED;
        }
        return probe.status().map(own -> following(own, leaders)).orElse(ObservedLab.State.LOST);
    }

    private static ObservedLab.State following(NodeStatus own, List<NodeProbe> leaders) {
        return leaders.stream()
                .flatMap(it -> it.status().stream())
                .filter(it -> it.memberId() == own.leader() && !own.isCorrupt())
                .map(
                        it ->
                                own.appliedIndex() < it.commitIndex()
                                        ? ObservedLab.State.BEHIND
                                        : ObservedLab.State.CURRENT)
                .findFirst()
                .orElse(ObservedLab.State.LOST);
    }

    private List<ObservedLab.Member> members(NodeSpec source) {
        return peerPort(source).members().orElse(List.of()).stream()
                .map(it -> new ObservedLab.Member(it.hex(), name(it), it.learner()))
                .toList();
    }

    private String name(RemoteMember member) {
        return lab.lab().nodes().stream()
                .filter(it -> member.peerUrls().contains(lab.urls(it).peer()))
                .map(NodeSpec::name)
                .findFirst()
                .orElse(member.name());
    }

    private int clusters(List<NodeProbe> all) throws InterruptedException {
        var running =
                all.stream().filter(it -> it.process().isPresent()).map(NodeProbe::node).toList();
        var ids = InParallel.map(running, this::clusterId);
        return (int) ids.stream().flatMap(Optional::stream).distinct().count();
    }

    private Optional<String> clusterId(NodeSpec node) {
        try {
            return Optional.of(peerPort(node).clusterId());
        } catch (IOException _) {
            return Optional.empty(); // no response
        }
    }

    private PeerPortClient peerPort(NodeSpec node) {
        var url = lab.lab().url(lab.driver().endpoint(node, lab.lab().ports().peer()));
        return new PeerPortClient(url, TIMEOUT, lab.tls(CertSubject.LABCTL_PEER));
    }

    private long writeMillis(NodeSpec leader) {
        var client = lab.client(leader);
        long began = lab.time().nanos();
        return client.put(StoreProbe.LATENCY_KEY, "how long does a write take?")
                .toOptional()
                .map(_ -> lab.time().since(began).toMillis())
                .orElse(ObservedLab.NO_WRITE);
    }
}

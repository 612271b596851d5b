package turtlelab.classroom.lesson.observe;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.check.CheckKeyword;
import turtlelab.classroom.lesson.check.ObservedLab;
import turtlelab.common.base.InParallel;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.MemberReport;
import turtlelab.labctl.lab.status.NodeReport;

/**
 * An observer that probes all nodes of a lab concurrently, collecting only what a lesson's
 * conditions need.
 */
public record LabObserver(LiveLab lab, Lesson lesson, Path scratch) {

    /** What is known without probing: node names and URLs. */
    public static ObservedLab outline(LiveLab lab) {
        var nodes = lab.spec().nodes().stream()
                .map(it -> node(lab, it, ObservedLab.State.STOPPED, 0))
                .toList();
        return new ObservedLab(nodes, "", List.of(), 0, List.of(), Map.of(), ObservedLab.NO_WRITE, Map.of());
    }

    private static ObservedLab.Node node(LiveLab lab, NodeSpec node, ObservedLab.State state, long term) {
        return new ObservedLab.Node(
                node.name(), lab.endpoint(node), lab.urls(node).peer(), state, term);
    }

    /**
     * Probes the lab.
     *
     * @param measures whether to time a write, if a condition needs that
     */
    ObservedLab observe(boolean measures) throws InterruptedException {
        var probe = new ClusterProbe(lab);
        var status = probe.probeRoles();
        var collector = new FactCollector(lab, lesson);
        InParallel.forEach(status.reports(), collector::addNode);
        collector.addSplit(status);
        var leader = status.leader().map(NodeReport::node);
        var reader = new LiveLabReader(lab, status, scratch);

        var keys = collector.addStore(reader);
        var faults = new FaultStore(lab.faultDaemon()).effective();
        collector.addFaults(faults);
        collector.facts().putAll(CheckKeyword.measureAll(reader, lesson::values));
        new RaftFactCollector(lab, lesson).addTo(collector.facts());
        return new ObservedLab(
                status.reports().stream()
                        .map(it -> node(lab, it.node(), state(it, status), it.term()))
                        .toList(),
                leader.map(NodeSpec::name).orElse(""),
                status.members().stream().map(LabObserver::member).toList(),
                lesson.checks(CheckKeyword.CLUSTERS) ? probe.countClusters(status) : 0,
                faults.faults().stream().map(Fault::words).toList(),
                keys,
                measures && leader.isPresent() ? writeMillis(leader.get()) : ObservedLab.NO_WRITE,
                collector.facts());
    }

    private static ObservedLab.State state(NodeReport probe, LabStatus all) {
        if (probe.process().isEmpty()) {
            return ObservedLab.State.STOPPED;
        }
        if (probe.process().get().paused()) {
            return ObservedLab.State.PAUSED;
        }
        return probe.status().map(own -> following(own, all)).orElse(ObservedLab.State.LOST);
    }

    private static ObservedLab.State following(NodeStatus own, LabStatus all) {
        return all.leaderOf(own)
                .filter(_ -> !own.isCorrupt())
                .map(it -> own.appliedIndex() < it.commitIndex() ? ObservedLab.State.BEHIND : ObservedLab.State.CURRENT)
                .orElse(ObservedLab.State.LOST);
    }

    private static ObservedLab.Member member(MemberReport report) {
        var member = report.member();
        return new ObservedLab.Member(
                member.hex(), report.node().map(NodeSpec::name).orElse(member.name()), member.learner());
    }

    private long writeMillis(NodeSpec leader) {
        var client = lab.client(leader);
        long began = lab.time().nanos();
        return client.put(LiveLabReader.LATENCY_KEY, "how long does a write take?")
                .toOptional()
                .map(_ -> lab.time().since(began).toMillis())
                .orElse(ObservedLab.NO_WRITE);
    }
}

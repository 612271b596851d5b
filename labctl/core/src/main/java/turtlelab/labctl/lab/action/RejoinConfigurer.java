package turtlelab.labctl.lab.action;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import turtlelab.common.client.InitialClusterFormatter;
import turtlelab.common.client.RemoteMember;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeConf;
import turtlelab.labctl.lab.status.LabMembership;
import turtlelab.labctl.render.ProgressReporter;

/**
 * The step of etcd's member replacement between {@code member add} and the start: it gives a node
 * without data the initial cluster that {@code member add} printed, and the state {@code existing}.
 */
record RejoinConfigurer(LiveLab lab, ProgressReporter progress) {
    private static final String CLUSTER = "ETCD_INITIAL_CLUSTER";
    private static final String STATE = "ETCD_INITIAL_CLUSTER_STATE";

    /** Does nothing unless one of the running nodes lists this one as its only unstarted member. */
    void configure(NodeSpec node, List<NodeSpec> running) {
        if (running.isEmpty() || lab.hasWal(node)) {
            return;
        }
        var conf = lab.conf(node);
        if (!conf.settings().containsKey(CLUSTER)) {
            return; // it uses discovery
        }
        running.stream()
                .flatMap(it -> LabMembership.fetch(lab, it).stream())
                .map(LabMembership::members)
                .filter(it -> awaitsOnly(node, it))
                .findFirst()
                .ifPresent(it -> write(node, conf, it));
    }

    private boolean awaitsOnly(NodeSpec node, List<RemoteMember> members) {
        var unstarted = members.stream().filter(it -> !it.started()).toList();
        return unstarted.size() == 1
                && unstarted.getFirst().isUnstartedAt(List.of(lab.urls(node).peer()));
    }

    private void write(NodeSpec node, NodeConf conf, List<RemoteMember> members) {
        var sorted = members.stream()
                .sorted(Comparator.comparing(it -> it.started() ? it.name() : node.name()))
                .toList();
        var settings = new LinkedHashMap<>(conf.settings());
        var cluster = InitialClusterFormatter.format(sorted, it -> !it.started(), node.name());
        settings.put(CLUSTER, cluster);
        lab.settings(node).recordBootstrap(lab.settings(node).joining(cluster));
        if (!"existing".equals(settings.put(STATE, "existing"))) {
            progress.stage(node.name(), "joins with initial-cluster-state=existing");
        }
        lab.settings(node).write(new NodeConf(settings));
    }
}

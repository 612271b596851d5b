package turtlelab.labctl.lab;

import java.util.List;
import java.util.Optional;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.ShellCommand;

/** The programs that a lab's nodes run. */
public record LabEngine(LiveLab live) {
    private static final String V2_WAS_ON = "v2-was-on";

    /** The node's etcd; empty in a lab of turtled. */
    public Optional<EtcdBinary> etcd(NodeSpec node) {
        return live.spec().engine() == Engine.ETCD
                ? Optional.of(live.programs().etcd(live.spec().binary(node), live.folder()))
                : Optional.empty();
    }

    public boolean servesV2(NodeSpec node) {
        return etcd(node).map(EtcdBinary::hasV2Api).orElse(true)
                && !"false".equals(live.spec().settings().variables(node.name()).get("ETCD_ENABLE_V2"));
    }

    /** Throws {@link LabException} if a node's etcd is unsupported or lacks one of its flags. */
    public void checkSettings(List<NodeSpec> nodes) {
        for (var node : nodes) {
            etcd(node).ifPresent(it -> it.checkFlags(live.spec().settings().variables(node.name())));
        }
    }

    /** Why these nodes' etcd could not run in the cluster as it is now. */
    public Optional<String> upgradeObstacle(List<NodeSpec> nodes) {
        var binaries =
                nodes.stream().flatMap(it -> etcd(it).stream()).distinct().toList();
        if (binaries.isEmpty()) {
            return Optional.empty();
        }
        boolean v2WasOn = live.folder().saved(V2_WAS_ON).isPresent()
                || live.spec().nodes().stream()
                        .anyMatch(it -> live.client(it).v2("/").toOptional().isPresent());
        return live.spec().nodes().stream()
                .flatMap(it -> live.client(it).clusterVersion().toOptional().stream())
                .filter(it -> it.matches("3\\.[4-7]\\.0"))
                .findFirst()
                .flatMap(cluster -> binaries.stream()
                        .flatMap(it -> obstacle(cluster.charAt(2) - '0', it, v2WasOn).stream())
                        .findFirst());
    }

    static Optional<String> obstacle(int clusterMinor, EtcdBinary next, boolean v2WasOn) {
        var step = "etcd %s cannot run in this cluster of version 3.%d: ".formatted(next.version(), clusterMinor);
        if (next.minor() > clusterMinor + 1) {
            return Optional.of(step + "upgrade all nodes to 3.%d first".formatted(clusterMinor + 1));
        }
        if (next.minor() < clusterMinor) {
            return Optional.of(step
                    + (clusterMinor < 6
                            ? "restore a snapshot into a new lab instead"
                            : "run `labctl ctl downgrade enable 3.%d` first".formatted(clusterMinor - 1)));
        }
        return v2WasOn && clusterMinor < 6 && !next.hasV2Api()
                ? Optional.of(step
                        + "it panics on the v2 requests in the log."
                        + " Create the lab with `--set enable-v2=false`, if need be `--from` a snapshot")
                : Optional.empty();
    }

    /** Prepares the start of a node on this machine, and returns its command. */
    ShellCommand prepareLaunch(NodeSpec node, NodeConf conf) {
        var etcd = etcd(node);
        if (etcd.isEmpty()) {
            return live.programs().turtled(live.spec(), live.driver().location(node));
        }
        if (conf.isSecured()) {
            live.certificates(node).writeDerCrl();
        }
        if (servesV2(node)) {
            live.folder().save(V2_WAS_ON, "yes");
        }
        return ShellCommand.of(etcd.get().path().toString()).with(etcd.get().environment(conf));
    }
}

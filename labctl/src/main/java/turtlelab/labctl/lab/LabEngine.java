package turtlelab.labctl.lab;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.setting.EtcdFeature;

/** The programs that a lab's nodes run. */
public record LabEngine(LiveLab live) {
    private static final String V2_WAS_ON = "v2-was-on";
    private static final String ENABLE_V2 = "ETCD_ENABLE_V2";

    /** The node's etcd; empty in a lab of turtled. */
    public Optional<EtcdBinary> etcd(NodeSpec node) {
        return live.spec().engine() == Engine.ETCD
                ? Optional.of(live.programs().etcd(live.spec().binary(node), live.folder()))
                : Optional.empty();
    }

    /** The distinct etcd programs of the nodes. */
    public List<EtcdBinary> programs() {
        return live.spec().nodes().stream()
                .flatMap(it -> etcd(it).stream())
                .distinct()
                .toList();
    }

    /** Whether no node runs an etcd that lacks the feature. */
    public boolean has(EtcdFeature feature) {
        return programs().stream().allMatch(it -> it.has(feature));
    }

    /** Whether the node starts with the v2 API. It never does beside an etcd that has none. */
    public boolean servesV2(NodeSpec node) {
        return has(EtcdFeature.V2_API)
                && !"false".equals(live.spec().settings().variables(node.name()).get(ENABLE_V2));
    }

    /** Why the lab has no v2 API; empty if a node serves it. */
    public Optional<String> explainMissingV2() {
        if (live.spec().nodes().stream().anyMatch(this::servesV2)) {
            return Optional.empty();
        }
        return Optional.of(
                has(EtcdFeature.V2_API) ? "the v2 API is off in this lab" : "etcd 3.6 and later have no v2 API");
    }

    /** Whether the Raft log may hold v2 requests, on which an etcd without v2 panics. */
    public boolean mayHaveV2Requests() {
        return live.folder().saved(V2_WAS_ON).equals(Optional.of("yes"))
                || explainMissingV2().isEmpty();
    }

    /** Records whether the Raft log may hold v2 requests. */
    public void recordV2Requests(boolean mayExist) {
        live.folder().save(V2_WAS_ON, mayExist ? "yes" : "no");
    }

    /** Throws {@link LabException} if a node's etcd is unsupported, or cannot run with the lab's settings. */
    public void checkSettings(List<NodeSpec> nodes) {
        var minors = programs().stream().mapToInt(EtcdBinary::minor).summaryStatistics();
        if (!live.folder().isRecorded() && minors.getCount() > 1 && minors.getMax() - minors.getMin() > 1) {
            throw LabException.invalid("etcd 3.%d and 3.%d cannot form a cluster: choose consecutive minor versions"
                    .formatted(minors.getMin(), minors.getMax()));
        }
        nodes.forEach(node -> check(node, live.spec().settings().variables(node.name())));
    }

    /** Checks the files that these nodes will have once the lab's settings have replaced those of {@code before}. */
    public void checkChange(LabSpec before, List<NodeSpec> nodes) {
        for (var node : nodes) {
            if (etcd(node).isPresent() && live.isProvisioned(node)) {
                var wanted = live.spec().settings().variables(node.name());
                check(
                        node,
                        live.conf(node)
                                .reconfigured(before.settings().variables(node.name()), wanted)
                                .settings());
            }
        }
    }

    private void check(NodeSpec node, Map<String, String> variables) {
        if (!variables.getOrDefault(ENABLE_V2, "false").equals("false") && !has(EtcdFeature.V2_API)) {
            throw LabException.refused(
                    "%s cannot have enable-v2 in a lab with etcd 3.6 or later, which panics on a v2 request:"
                                    .formatted(node.name())
                            + " leave that setting out");
        }
        etcd(node).ifPresent(it -> it.checkFlags(variables));
    }

    /** A node's settings with the lab's defaults for etcd. */
    public NodeConf withDefaults(NodeConf conf) {
        var all = new LinkedHashMap<>(conf.forEtcd().settings());
        if (!has(EtcdFeature.V2_API)) {
            all.remove(ENABLE_V2);
        }
        return new NodeConf(all);
    }

    /** Prepares the start of a node on this machine, and returns its command. */
    ShellCommand prepareLaunch(NodeSpec node, NodeConf conf) {
        var etcd = etcd(node);
        if (etcd.isEmpty()) {
            return live.programs().turtled(live.spec(), live.driver().location(node));
        }
        check(node, conf.settings());
        if (conf.isSecured()) {
            live.certificates(node).writeDerCrl();
        }
        var environment = etcd.get().environment(withDefaults(conf));
        if (!environment.getOrDefault(ENABLE_V2, "false").equals("false")
                || !etcd.get().has(EtcdFeature.V3_HEALTH)) {
            recordV2Requests(true);
        }
        return ShellCommand.of(etcd.get().path().toString()).with(environment);
    }
}

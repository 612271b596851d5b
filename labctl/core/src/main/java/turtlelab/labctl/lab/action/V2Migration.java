package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import turtlelab.common.base.Deadline;
import turtlelab.common.text.Printable;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.setting.EtcdFeature;

/**
 * The preparation of a cluster for an etcd that has dropped a part of v2. 3.6 refuses v2 data, and panics when it
 * replays a v2 request. 3.7 also panics on the entries that 3.5 itself wrote in that format. A Raft snapshot on every
 * member keeps such entries from being replayed or sent.
 */
record V2Migration(LiveLab lab, ProgressReporter progress, Duration timeout) {
    private static final String FLAG = "enable-v2";
    private static final int MAX_NAMED_KEYS = 10;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** A Raft snapshot is named after its term and index, in hexadecimal digits of a fixed width. */
    private static final String NEWEST_SNAPSHOT = "cd \"$0/member/snap\" && for file in *.snap; do :; done && ";

    private static final Pattern SNAPSHOT_NAME = Pattern.compile("\\p{XDigit}{16}-(\\p{XDigit}{16})\\.snap");

    /** A snapshot holds the v2 store as JSON, with keys below /1, and users and roles below /2. */
    private static final String LIST_V2_DATA = "LC_ALL=C grep -aoE '\"Path\":\"/(1|2/users|2/roles)/[^\"]+' \"$file\"";

    /** The lab with v2 off on all nodes. */
    static LabSpec withoutV2(LabSpec spec) {
        var settings = spec.settings().with(FLAG, "false");
        for (var node : spec.nodes()) {
            settings = settings.with(node.name() + ":" + FLAG, "");
        }
        return spec.withSettings(settings);
    }

    /** Why v2 cannot be turned off now; changes nothing. */
    Optional<String> findObstacle() throws InterruptedException {
        if (!canRun()) {
            return Optional.of(
                    "v2 must be turned off before etcd 3.6 starts, which needs all members healthy on etcd 3.5:"
                            + " see `labctl status`, and run `labctl up` or `labctl restart --binary etcd@3.5`");
        }
        var keys = new TreeSet<String>();
        for (var node : lab.spec().nodes()) {
            lab.client(node)
                    .v2("/?recursive=true")
                    .toOptional()
                    .ifPresent(it -> keys.addAll(it.findValuesAsText("key")));
        }
        return describe(keys)
                .map(it -> it + ". Copy what you need with `labctl ctl put`,"
                        + " and delete each with `labctl ctl rm --recursive KEY`");
    }

    boolean canRun() throws InterruptedException {
        return lab.engine().has(EtcdFeature.V2_API)
                && new ClusterProbe(lab).examine().isHealthy();
    }

    /**
     * Turns v2 off, and takes the snapshots.
     *
     * @return the v2 data that the API did not list, such as hidden keys and users, as an error
     */
    Optional<String> disableV2(List<NodeSpec> nodes) throws InterruptedException {
        progress.note(
                "etcd 3.6 has no v2 API: first restarting each member with enable-v2=false, as the upgrade requires");
        lab.engine().recordV2Requests(true);
        lab.reconfigure(withoutV2(lab.spec()));
        takeSnapshots(nodes);
        var data = inspectSnapshot(nodes.getLast(), LIST_V2_DATA)
                .lines()
                .map(it -> it.replaceFirst("^\"Path\":\"/(1|2/)", ""))
                .toList();
        lab.engine().recordV2Requests(!data.isEmpty());
        return describe(data).map(it -> it + ". Run `labctl restart --set enable-v2=true`, and delete it");
    }

    /** Restarts the nodes in this order. They take a snapshot every few entries until their next start. */
    void takeSnapshots(List<NodeSpec> nodes) throws InterruptedException {
        for (var node : nodes) {
            new StopAction(lab, progress, timeout).run(List.of(node));
            new OneTimeSetting("ETCD_SNAPSHOT_COUNT", "1").start(lab, node, new HealthWaiter(lab, progress, timeout));
        }
        // A snapshot may lag by one entry. That entry is harmless, because the last node has just published its name.
        long index = lab.client(nodes.getLast()).status().orThrow().appliedIndex() - 1;
        for (var node : nodes) {
            if (!Deadline.in(timeout, lab.time()).await(POLL_INTERVAL, () -> hasSnapshot(node, index))) {
                throw LabException.unavailable(
                        "%1$s took no Raft snapshot: see `labctl logs %1$s`, and repeat the command"
                                .formatted(node.name()));
            }
        }
    }

    private boolean hasSnapshot(NodeSpec node, long index) {
        var name = SNAPSHOT_NAME.matcher(inspectSnapshot(node, "echo \"$file\""));
        return name.find() && Long.parseLong(name.group(1), 16) >= index;
    }

    private String inspectSnapshot(NodeSpec node, String script) {
        var data = lab.placement(node).data().toString();
        return lab.driver()
                .shell(node)
                .run(ShellCommand.of("/bin/sh", "-c", NEWEST_SNAPSHOT + script, data))
                .out();
    }

    private static Optional<String> describe(Collection<String> keys) {
        if (keys.isEmpty()) {
            return Optional.empty();
        }
        var named = keys.stream().limit(MAX_NAMED_KEYS).map(Printable::line).collect(Collectors.joining(", "));
        var more = keys.size() > MAX_NAMED_KEYS ? " and %d more".formatted(keys.size() - MAX_NAMED_KEYS) : "";
        return Optional.of("etcd 3.6 has no v2 API, and this cluster has v2 data: " + named + more);
    }
}

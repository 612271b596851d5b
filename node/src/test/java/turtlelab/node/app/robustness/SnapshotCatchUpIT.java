package turtlelab.node.app.robustness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.Closer;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.Command;
import turtlelab.node.state.mvcc.Operation;

/** Tests watches on a member that is partitioned for so long that it needs a snapshot. */
@StartsCluster
final class SnapshotCatchUpIT {
    private static final int PUTS = 200;
    private static final String SNAPSHOTS_RECEIVED = "etcd_snap_db_save_total_duration_seconds_count [1-9]";
    private static final Map<String, Long> STARTS = Map.of("new", 0L, "old", 2L, "later", 150L);

    @TempDir
    private Path directory;

    private final TestNetwork network = TestNetwork.allocate();
    private final Closer running = new Closer();

    @AfterEach
    void stopAll() throws Exception {
        running.close();
    }

    @Test
    void watchesOnAFollowerThatInstallsASnapshotSeeEveryEventOnce() throws Exception {
        var proxy = running.add(ThrottlingProxy.at(network.address(13), network.address(3)));
        var nodes = start(proxy);
        var follower = nodes.getLast();
        var heard = watch(follower);
        put(nodes, 10);
        eventually("the new watch has its events", () -> heard.get("new"), it -> it.size() == 10);

        proxy.block();
        // For a follower that still counts as active, the leader would keep its log.
        var id = follower.node().replica().self();
        eventually(
                "the leader counts the follower as inactive",
                () -> leader(nodes).status().progress().get(id),
                it -> !it.recentlyActive());
        put(nodes, PUTS);
        assertThat(heard.get("new")).hasSize(10);
        proxy.open();

        put(nodes, 5);
        var last = 1L + 10 + PUTS + 5;
        eventually("the new watch has its events", () -> heard.get("new").size(), it -> it >= last - 1);
        eventually("the old watch has its events", () -> heard.get("old").size(), it -> it >= last - 1);
        eventually("the later watch has its events", () -> heard.get("later").size(), it -> it >= last - 149);
        assertThat(heard.get("new")).isEqualTo(fromTo(2, last));
        assertThat(heard.get("old")).isEqualTo(fromTo(2, last));
        assertThat(heard.get("later")).isEqualTo(fromTo(150, last));
        // The snapshot is counted after its events have become visible.
        var received = Pattern.compile(SNAPSHOTS_RECEIVED).asPredicate();
        eventually("the snapshot is counted", () -> follower.fetch("/metrics"), received);
    }

    @Test
    void aSnapshotOverASlowLinkIsSentOnceAndHeartbeatsKeepArriving() throws Exception {
        var proxy = running.add(ThrottlingProxy.at(network.address(13), network.address(3)));
        var nodes = start(proxy);
        var follower = nodes.getLast().node().replica();
        proxy.block();
        eventually("the follower has lost its leader", follower::status, it -> !it.hasLeader());
        // A follower that still counts as active is offered an early snapshot, and needs a second.
        eventually(
                "the leader counts the follower as inactive",
                () -> leader(nodes).status().progress().get(follower.self()),
                it -> !it.recentlyActive());
        put(nodes, PUTS, 5_000);
        var last = nodes.getFirst().node().replica().status().commitIndex();
        var changes = new TreeSet<String>();

        proxy.open(250_000);
        eventually("the follower knows the leader", follower::status, it -> it.hasLeader());
        eventually(
                "the follower has applied index " + last,
                () -> {
                    var status = follower.status();
                    changes.add(status.leader() + " in " + status.term());
                    return status.appliedIndex();
                },
                it -> it >= last);
        assertThat(nodes.getLast().fetch("/metrics")).containsPattern(SNAPSHOTS_RECEIVED);
        assertThat(proxy.bytesForwarded()).isBetween(PUTS * 5_000L, PUTS * 5_400L);
        assertThat(changes).as("leaders").hasSize(1);
        assertThat(proxy.connectionCount()).as("connections of the two others").isEqualTo(2);
    }

    private Map<String, List<Long>> watch(TestNode node) {
        var client = running.add(
                Client.builder().endpoints(URI.create(node.clientUrl())).build());
        return STARTS.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, start -> watch(client, start.getValue())));
    }

    private List<Long> watch(Client client, long start) {
        var revisions = new CopyOnWriteArrayList<Long>();
        var options =
                WatchOption.builder().withRevision(start).withCreateNotify(true).build();
        var created = new CopyOnWriteArrayList<Boolean>();
        var listener = Watch.listener(answer -> {
            created.add(answer.isCreatedNotify());
            answer.getEvents().forEach(it -> revisions.add(it.getKeyValue().getModRevision()));
        });
        var key = ByteSequence.from("k", UTF_8);
        running.add(client.getWatchClient().watch(key, options, listener));
        eventually("the watch is created", () -> created, it -> it.contains(true));
        return revisions;
    }

    private static void put(List<TestNode> nodes, int times) {
        put(nodes, times, 100);
    }

    private static void put(List<TestNode> nodes, int times, int bytes) {
        var leader = leader(nodes);
        for (int i = 0; i < times; i++) {
            var value = Bytes.utf8("x".repeat(bytes) + i);
            var put = new Operation.Put(Bytes.utf8("k"), value, 0, false, false, false);
            leader.execute(new Command.Write(put)).join();
        }
    }

    private static Replica leader(List<TestNode> nodes) {
        return nodes.stream()
                .<Replica>map(node -> node.node().replica())
                .filter(replica -> replica.status().role() == RaftRole.LEADER)
                .findFirst()
                .orElseThrow();
    }

    /** The third node is behind the proxy, and is not the leader. */
    private List<TestNode> start(ThrottlingProxy proxy) throws Exception {
        var nodes = new ArrayList<TestNode>();
        for (int number = 1; number <= 3; number++) {
            nodes.add(running.add(new TestNode(directory, network, number)));
        }
        nodes.getLast().reachedAt(proxy.url());
        var list = nodes.stream().map(TestNode::entry).collect(Collectors.joining(","));
        for (var node : nodes) {
            node.start(list, "--snapshot-count=20");
        }
        nodes.forEach(TestNode::awaitHealth);
        var last = nodes.getLast().node().replica();
        if (last.status().role() == RaftRole.LEADER) {
            last.transferLeadership(nodes.getFirst().node().replica().self()).join();
            eventually("another member leads", last::status, it -> it.role() != RaftRole.LEADER && it.hasLeader());
        }
        return nodes;
    }

    private static List<Long> fromTo(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }
}

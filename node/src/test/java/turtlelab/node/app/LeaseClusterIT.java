package turtlelab.node.app;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Json;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.base.Closer;
import turtlelab.node.replica.Replica;

/** Tests leases on full nodes, across restarts, snapshots and leader changes. */
@StartsCluster
final class LeaseClusterIT {
    @TempDir
    private Path directory;

    private final TestNetwork network = TestNetwork.allocate();
    private final SkippingTime time = new SkippingTime();
    private final Closer running = new Closer();

    @AfterEach
    void stopAll() throws Exception {
        running.close();
    }

    @Test
    void anExpiredLeaseTakesItsKeysInOneRevisionOnEveryMember() throws Exception {
        var nodes = start(3);
        var follower = nodes.stream().filter(node -> !leads(node)).findFirst().orElseThrow();
        assertThat(follower.v3("/lease/grant", "{\"TTL\":60,\"ID\":7}")).contains("\"TTL\":\"60\"");
        for (var key : List.of("YQ==", "Yg==", "Yw==")) {
            follower.v3("/kv/put", "{\"key\":\"" + key + "\",\"lease\":7}");
        }
        for (var node : nodes) {
            eventually(node.name() + " has all three keys", () -> revision(node), it -> it == 4);
        }
        assertThat(follower.v3("/lease/keepalive", "{\"ID\":7}")).contains("\"TTL\":\"60\"");

        time.skip(Duration.ofSeconds(60));
        for (var node : nodes) {
            eventually(
                    node.name() + " has no lease",
                    () -> replica(node).state().leases().count(),
                    it -> it == 0);
            eventually(node.name() + " has deleted keys", () -> revision(node), it -> it > 4);
        }

        assertThat(nodes).extracting(LeaseClusterIT::revision).containsOnly(5L);
        assertThat(nodes.stream().map(LeaseClusterIT::hash).distinct()).hasSize(1);
        assertThat(follower.v3("/lease/timetolive", "{\"ID\":7}")).contains("\"TTL\":\"-1\"");
    }

    @Test
    void aKeepaliveAtAFollowerIsForwardedToTheLeader() throws Exception {

        var follower = start(2).stream().filter(it -> !leads(it)).findFirst().orElseThrow();
        follower.v3("/lease/grant", "{\"TTL\":600,\"ID\":7}");

        assertThat(follower.v3("/lease/keepalive", "{\"ID\":7}")).contains("\"TTL\":\"600\"");
    }

    @Test
    void aNewLeaderResetsALeaseToItsFullTtl() throws Exception {
        var nodes = start(3);
        var old = nodes.stream().filter(LeaseClusterIT::leads).findFirst().orElseThrow();
        var heir = nodes.stream().filter(node -> node != old).findFirst().orElseThrow();
        heir.v3("/lease/grant", "{\"TTL\":60,\"ID\":7}");
        // The leader has started the countdown once it has answered for the lease.
        assertThat(timeToLive(heir).path("TTL").asLong()).isPositive();
        time.skip(Duration.ofSeconds(20));
        eventually(
                "the lease has aged",
                () -> timeToLive(heir),
                it -> it.required("TTL").asLong() < 40);
        long beforeTransfer = time.nanos();

        var id = Long.toUnsignedString(replica(heir).self().value());
        old.v3("/maintenance/transfer-leadership", "{\"targetID\":\"" + id + "\"}");

        eventually("the transferee leads", () -> leads(heir));
        assertFullTtlSince(beforeTransfer, 60, timeToLive(old));
    }

    @Test
    void leasesAndTheirKeysOutliveARestart() throws Exception {
        var node = start(1).getFirst();
        node.v3("/lease/grant", "{\"TTL\":600,\"ID\":7}");
        node.v3("/kv/put", "{\"key\":\"YQ==\",\"lease\":7}");
        node.v3("/kv/put", "{\"key\":\"Yg==\",\"lease\":7}");
        node.v3("/kv/put", "{\"key\":\"Yg==\"}");
        node.close();
        long beforeRestart = time.nanos();
        node.start(node.entry());
        node.awaitHealth();
        var lease = timeToLive(node);
        assertFullTtlSince(beforeRestart, 600, lease);
        assertThat(lease.path("keys")).map(JsonNode::asText).containsExactly("YQ==");
        node.v3("/lease/revoke", "{\"ID\":7}");
        assertThat(node.v3("/kv/range", "{\"key\":\"YQ==\",\"range_end\":\"eg==\"}"))
                .contains("\"key\":\"Yg==\"", "\"count\":\"1\"");
    }

    @Test
    void aSnapshotCarriesLeasesAndTheirKeys() throws Exception {
        var nodes = IntStream.rangeClosed(1, 3).mapToObj(i -> node(i)).toList();
        for (var node : nodes) {
            node.start(list(nodes), "--snapshot-count=20");
        }
        nodes.forEach(TestNode::awaitHealth);
        var first = nodes.getFirst();
        var late = nodes.getLast();
        late.close();
        first.awaitHealth();
        first.v3("/lease/grant", "{\"TTL\":600,\"ID\":7}");
        for (int i = 0; i < 200; i++) {
            first.v3("/kv/put", "{\"key\":\"YQ==\",\"lease\":7}");
        }
        late.start(list(nodes), "--snapshot-count=20");
        late.awaitHealth();
        eventually(
                "the late member has the lease and its key",
                () -> replica(late).state().leases().find(7),
                it -> it != null && !it.keys().isEmpty());
        late.v3("/lease/revoke", "{\"ID\":7}");
        assertThat(late.v3("/kv/range", "{\"key\":\"YQ==\"}")).doesNotContain("\"kvs\"");
    }

    /** Asserts that the countdown of the lease began after this reading of the clock. */
    private void assertFullTtlSince(long nanos, long ttl, JsonNode lease) {
        long elapsed = Duration.ofNanos(time.nanos() - nanos).toSeconds();
        assertThat(lease.path("grantedTTL").asLong()).as("%s", lease).isEqualTo(ttl);
        assertThat(lease.path("TTL").asLong()).isBetween(ttl - 1 - elapsed, ttl - 1);
    }

    private static JsonNode timeToLive(TestNode node) throws Exception {
        return Json.read(node.v3("/lease/timetolive", "{\"ID\":7,\"keys\":true}"));
    }

    private static String hash(TestNode node) {
        try {
            var answer = node.v3("/maintenance/hashkv", "{\"revision\":5}");
            assertThat(answer).containsPattern("\"hash\":\\d+");
            return answer.replaceAll(".*\"hash\":(\\d+).*", "$1");
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean leads(TestNode node) {
        var status = replica(node).status();
        return status.leader().equals(status.self());
    }

    private static long revision(TestNode node) {
        return replica(node).state().kv().revision();
    }

    private static Replica replica(TestNode node) {
        return node.node().replica();
    }

    private List<TestNode> start(int count) throws Exception {
        var nodes = IntStream.rangeClosed(1, count).mapToObj(i -> node(i)).toList();
        for (var node : nodes) {
            node.start(list(nodes));
        }
        nodes.forEach(TestNode::awaitHealth);
        return nodes;
    }

    private TestNode node(int number) {
        return running.add(new TestNode(directory, network, number).withTime(time));
    }

    private static String list(List<TestNode> nodes) {
        return nodes.stream().map(TestNode::entry).collect(Collectors.joining(","));
    }
}

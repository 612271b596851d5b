package turtlelab.node.stress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.api.KVGrpc;
import turtlelab.api.RequestOp;
import turtlelab.api.TxnRequest;
import turtlelab.common.base.Json;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.node.app.TestNode;
import turtlelab.node.base.Closer;

/**
 * Tests that whatever a member with a small heap accepted, it can start with and send to a peer.
 * {@code -Dthorough} fills every resource, and otherwise the first two are filled.
 */
@StartsCluster
final class FullHeapIT {
    private static final TestNetwork NETWORK = TestNetwork.allocate();
    private static final int MAX_STEPS = 20_000;
    private static final int KEPT_ENTRIES = 10;
    private static final Map<String, String> SMALL_HEAP = Map.of("TURTLED_HEAP", "64m", "TURTLED_JIT", "c1");

    @TempDir
    private Path directory;

    private final Closer running = new Closer();

    @AfterEach
    void stopAll() throws Exception {
        running.close();
    }

    static Stream<HeapResource> resources() {
        return Stream.of(HeapResource.values()).limit(ThoroughMode.times(2, Integer.MAX_VALUE));
    }

    @ParameterizedTest
    @MethodSource("resources")
    void aFullMemberRefusesRestartsAndSendsItsState(HeapResource resource) throws Exception {
        var node = new TestNode(directory, NETWORK, 1);
        var first = start(node, node.entry());
        awaitIndex(node, first, 3);
        assertThat(fill(resource, connect(node))).as(first::output).contains(resource.refusal);
        long index = appliedIndex(node);
        first.close();
        awaitIndex(node, start(node, node.entry()), index);

        var learner = new TestNode(directory, NETWORK, 2);
        node.v3("/cluster/member/add", "{\"peerURLs\":[\"%s\"],\"isLearner\":true}".formatted(learner.peerUrl()));
        // The second time, a snapshot replaces a state that is full itself.
        for (int snapshot = 0; snapshot < 2; snapshot++) {
            for (int i = 0; i < 3 * KEPT_ENTRIES; i++) {
                node.v3("/kv/deleterange", "{\"key\":\"eA==\"}");
            }
            try (var process =
                    start(learner, node.entry() + "," + learner.entry(), "--initial-cluster-state=existing")) {
                awaitIndex(learner, process, appliedIndex(node));
                // Two if its start took ten election timeouts: the leader then drops the entries.
                assertThat(learner.fetch("/metrics"))
                        .containsPattern("etcd_snap_db_save_total_duration_seconds_count [12]\\b");
                process.stop();
                process.exitWithin(30);
            }
        }
        resource.shrink(connect(node));
    }

    @Test
    void requestsOfAMillionElementsAreRefused() throws Exception {
        var node = new TestNode(directory, NETWORK, 1);
        var process = start(node, node.entry());
        awaitIndex(node, process, 3);
        var json = "{\"success\":[" + "{},".repeat(1_300_000) + "{}]}";
        assertThat(node.v3("/kv/txn", json)).contains("too many elements");
        var client = connect(node);
        assertThat(client.v2("PUT", "/auth/roles/r", json)).contains("Invalid JSON");
        assertThat(client.v2("POST", "/members", json)).contains("too many JSON elements");
        var txn = TxnRequest.newBuilder()
                .addAllSuccess(Collections.nCopies(1_000_000, RequestOp.getDefaultInstance()))
                .build();
        assertThatThrownBy(() -> KVGrpc.newBlockingStub(client.channel()).txn(txn))
                .hasMessageContaining("too many elements");
        assertThat(node.put("still", "serving")).as(process::output).isTrue();
    }

    @Test
    void theKeysOfALargeLeaseAreNotListed() throws Exception {
        var node = new TestNode(directory, NETWORK, 1);
        awaitIndex(node, start(node, node.entry()), 3);
        var client = connect(node);
        var listing = "{\"ID\":%d,\"keys\":true}".formatted(HeapResource.LEASE);
        HeapResource.KEYS_ON_A_LEASE.grow(client, 0);
        assertThat(Json.read(node.v3("/lease/timetolive", listing)).path("keys"))
                .hasSize(100);
        for (int step = 1; step < 120; step++) {
            HeapResource.KEYS_ON_A_LEASE.grow(client, step);
        }
        assertThat(node.v3("/lease/timetolive", listing)).contains("response too large");
        assertThat(node.v3("/lease/timetolive", listing.replace("true", "false")))
                .contains("grantedTTL");
    }

    /** Each small request adds megabytes, and without a quorum all of them stay in flight. */
    @Test
    void writesInFlightCannotAddMoreThanTheirBudget() throws Exception {
        var node = new TestNode(directory, NETWORK, 1);
        awaitIndex(node, start(node, node.entry(), "--election-timeout=20000"), 3);
        var absent = new TestNode(directory, NETWORK, 2);
        node.v3("/cluster/member/add", "{\"peerURLs\":[\"%s\"]}".formatted(absent.peerUrl()));
        var client = connect(node);
        var errors = new ExecutorCompletionService<String>(Thread.ofVirtual()::start);
        for (int i = 0; i < 8; i++) {
            var path = "/keys/" + i + "/a".repeat(900);
            var _ = errors.submit(() -> client.v2("PUT", path, "value=v"));
        }
        assertThat(errors.take().get()).contains("too many requests");
    }

    @ParameterizedTest
    @EnumSource(names = {"V2_VALUES", "KEYS"})
    void aMemberWithTooMuchDataForItsHeapNamesOneThatSuffices(HeapResource resource) throws Exception {
        var node = new TestNode(directory, NETWORK, 1);
        long index;
        try (var first = startWithHeap("128m", node)) {
            awaitIndex(node, first, 3);
            assertThat(fill(resource, connect(node))).contains(resource.refusal);
            assertThat(first.output()).doesNotContain("TURTLED_HEAP=");
            index = appliedIndex(node);
            first.stop();
            first.exitWithin(30);
        }
        var advice = Pattern.compile("start it with TURTLED_HEAP=(\\d+m)");
        String heap;
        try (var small = startWithHeap("64m", node)) {
            eventually("the log recommends a heap size", small::output, advice.asPredicate());
            heap = advice.matcher(small.output())
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
        }
        awaitIndex(node, startWithHeap(heap, node), index);
        assertThat(node.put("still", "serving")).isTrue();
    }

    @Test
    void aFullV2TreeAcceptsWritesThatAddNothing() throws Exception {
        var node = new TestNode(directory, NETWORK, 1);
        awaitIndex(node, start(node, node.entry()), 3);
        var client = connect(node);
        assertThat(client.v2("PUT", "/keys/lock", "value=me&ttl=1000")).isEmpty();
        fill(HeapResource.V2_VALUES, client);
        for (int step = 0; step < 300; step++) {
            HeapResource.KEYS.grow(client, step);
        } // They share the budget.

        assertThat(client.v2("PUT", "/keys/lock", "value=another")).contains("no memory");
        assertThat(client.v2("PUT", "/keys/lock?prevValue=me", "value=me&ttl=1000"))
                .isEmpty();
        assertThat(client.v2("PUT", "/keys/d/k1", "value=")).isEmpty();
    }

    @Test
    void streamsAndConnectionsAreRefusedBeforeTheyFillTheHeap() throws Exception {
        var node = new TestNode(directory, NETWORK, 1);
        var process = start(node, node.entry());
        awaitIndex(node, process, 3);
        var request = "POST /v3/lease/keepalive HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\n{}";
        var statuses = new ArrayList<String>();
        try (var sockets = new Closer()) {
            while (statuses.size() < 4_000 && !statuses.contains("")) {
                var socket = sockets.add(new Socket(node.host(), 2379));
                var next = statuses.contains("HTTP/1.1 429")
                        ? "GET /version HTTP/1.1\r\nHost: x\r\n\r\n".repeat(2)
                        : request;
                socket.getOutputStream().write(next.getBytes(UTF_8));
                statuses.add(new String(socket.getInputStream().readNBytes(12), UTF_8));
            }
        }

        assertThat(statuses.indexOf("HTTP/1.1 429")).isBetween(400, 600);
        assertThat(statuses.indexOf("")).isBetween(2_500, 3_000);
        assertThat(process.output()).contains("too many connections");
        eventually("a stream is accepted again", () -> node.v3("/lease/keepalive", "{}"), it -> it.contains("result"));
    }

    private ServerProcess startWithHeap(String heap, TestNode node) {
        var environment = Map.of("TURTLED_HEAP", heap, "TURTLED_JIT", "c1");
        return running.add(
                ServerProcess.startTurtled(directory.resolve(heap + ".log"), environment, node.flags(node.entry())));
    }

    @Test
    void v2WatchesAreRefusedBeforeTheyFillTheHeap() throws Exception {
        var node = new TestNode(directory, NETWORK, 1);
        awaitIndex(node, start(node, node.entry()), 3);
        var request = "GET /v2/keys/k?wait=true HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(UTF_8);
        var status = "HTTP/1.1 200";
        int watches = 0;
        for (; status.endsWith("200") && watches < 4_000; watches++) {
            var socket = running.add(new Socket(node.host(), 2379));
            socket.getOutputStream().write(request);
            status = new String(socket.getInputStream().readNBytes(status.length()), UTF_8);
        }
        assertThat(watches).isBetween(1_500, 2_500);
        var client = connect(node);
        assertThat(client.v2("GET", "/keys/k?wait=true", "")).contains("no memory for more v2 watches");
        assertThat(client.v2("PUT", "/keys/k", "value=v")).isEmpty();
        eventually(
                "a watch is accepted again",
                () -> client.v2("GET", "/keys/k?wait=true&waitIndex=1", ""),
                it -> it.isEmpty());
    }

    /** Returns the first error. */
    private static String fill(HeapResource resource, HeapResource.Client client) throws Exception {
        var error = "";
        try {
            for (int step = 0; step < MAX_STEPS && error.isEmpty(); step++) {
                error = resource.grow(client, step);
            }
            return error;
        } catch (StatusRuntimeException | ExecutionException e) {
            return e.toString();
        }
    }

    private ServerProcess start(TestNode node, String cluster, String... more) {
        var flags = new ArrayList<>(node.flags(cluster));
        flags.add("--snapshot-count=" + KEPT_ENTRIES);
        flags.addAll(List.of(more));
        return running.add(ServerProcess.startTurtled(directory.resolve(node.name() + ".log"), SMALL_HEAP, flags));
    }

    private HeapResource.Client connect(TestNode node) {
        var channel =
                NettyChannelBuilder.forAddress(node.host(), 2379).usePlaintext().build();
        running.add(channel::shutdownNow);
        return new HeapResource.Client(channel, node.clientUrl());
    }

    private static void awaitIndex(TestNode node, ServerProcess process, long index) {
        eventually(
                node.name() + " has applied index " + index,
                () -> process.isAlive() ? appliedIndex(node) : index,
                it -> it >= index);
        assertThat(process.isAlive()).as(process::output).isTrue();
    }

    private static long appliedIndex(TestNode node) throws Exception {
        return Json.read(node.v3("/maintenance/status", "{}"))
                .path("raftAppliedIndex")
                .asLong();
    }
}

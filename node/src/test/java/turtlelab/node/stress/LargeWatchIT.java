package turtlelab.node.stress;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import turtlelab.api.CompactionRequest;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.ElectionGrpc;
import turtlelab.api.Event;
import turtlelab.api.KVGrpc;
import turtlelab.api.LeaderRequest;
import turtlelab.api.PutRequest;
import turtlelab.api.WatchCreateRequest;
import turtlelab.api.WatchResponse;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;
import turtlelab.node.stress.PacedWatcher.Transport;

/** Tests watch events that are larger than a node's heap, singly or for all watchers together. */
@StartsCluster
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class LargeWatchIT {
    private static final int FILES = 70;

    @TempDir
    private static Path directory;

    private static TestNode node;
    private static ServerProcess process;
    private static long deletion;

    private final PacedWatcher.Connections clients = new PacedWatcher.Connections(node.host());

    @BeforeAll
    static void start() {
        node = new TestNode(directory, TestNetwork.allocate(), 1);
        var environment = Map.of("TURTLED_HEAP", "64m", "TURTLED_JIT", "c1");
        process = ServerProcess.startTurtled(directory.resolve("node.log"), environment, node.flags(node.entry()));
        node.awaitHealth();
    }

    @AfterAll
    static void stop() {
        process.close();
    }

    @AfterEach
    void disconnect() {
        clients.close();
    }

    @ParameterizedTest
    @EnumSource
    void aRevisionLargerThanTheHeapArrivesInOneResponse(Transport transport) throws Exception {
        var watcher = clients.watch(transport, prefix("files").setWatchId(7).setStartRevision(deleteFilesOnce()));

        var response = watcher.next();

        assertThat(response.getWatchId()).isEqualTo(7);
        assertThat(response.getHeader().getRevision()).isEqualTo(deletion);
        assertThat(response.getFragment()).isFalse();
        assertDeletedFiles(response.getEventsList());
    }

    @Test
    void aWatchThatAllowsFragmentsGetsSmallOnes() throws Exception {
        var watcher =
                clients.watch(Transport.GRPC, prefix("files").setFragment(true).setStartRevision(deleteFilesOnce()));
        var events = new ArrayList<Event>();
        WatchResponse response;
        do {
            response = watcher.next();
            assertThat(response.getSerializedSize()).isLessThan(2 << 20);
            events.addAll(response.getEventsList());
        } while (response.getFragment());
        assertDeletedFiles(events);
    }

    @Test
    void previousValuesEndABatchOfSmallDeletions() throws Exception {
        long last = putFiles("single", 8);
        for (int i = 0; i < 8; i++) {
            var _ = kv().deleteRange(DeleteRangeRequest.newBuilder()
                    .setKey(key("single", i))
                    .build());
        }
        var watcher = clients.watch(Transport.GRPC, prefix("single").setStartRevision(last + 1));
        for (int i = 0; i < 8; i++) {
            assertThat(watcher.next().getEventsCount()).isOne();
        }
    }

    @Test
    void watchersThatDoNotReadHoldUpNobodyAndMissNothing() throws Exception {
        var watchers = new ArrayList<PacedWatcher>();
        for (int i = 0; i < 150; i++) {
            watchers.add(clients.watch(Transport.GRPC, prefix("shared")));
        }
        watchers.add(clients.watch(Transport.GATEWAY, prefix("shared")));
        watchers.add(clients.watch(Transport.WEBSOCKET, prefix("shared")));
        putFiles("shared", 1);
        var _ = kv().put(PutRequest.newBuilder().setKey(key("shared", 1)).build());

        // Each watcher reads while all that come after it in this loop are still stalled.
        for (var watcher : watchers.reversed()) {
            assertThat(watcher.next().getEvents(0).getKv().getValue().equals(value(0)))
                    .isTrue();
            assertThat(watcher.next().getEvents(0).getKv().getKey()).isEqualTo(key("shared", 1));
        }
    }

    @Test
    @Order(Integer.MAX_VALUE) // It compacts the revision that the others read.
    void aResponseInFlightSurvivesACompactionAndADefragmentation() throws Exception {
        long sentBefore = sentBytes();
        var watcher = clients.watch(Transport.GRPC, prefix("files").setStartRevision(deleteFilesOnce()));
        eventually("the response has begun", this::sentBytes, it -> it > sentBefore + 10_000);

        var _ = kv().compact(CompactionRequest.newBuilder()
                .setRevision(putFiles("newer", 1))
                .setPhysical(true)
                .build());
        assertThat(node.v3("/maintenance/defragment", "{}")).doesNotContain("error");

        assertDeletedFiles(watcher.next().getEventsList());
    }

    private long sentBytes() throws Exception {
        return node.metric("etcd_network_client_grpc_sent_bytes_total");
    }

    @Test
    void observersOfALargeLeaderKeyAllGetIt() {
        putFiles("election", 1);
        var request = LeaderRequest.newBuilder()
                .setName(ByteString.copyFromUtf8("election"))
                .build();
        var elections = ElectionGrpc.newBlockingStub(clients.channel).withDeadlineAfter(TestTimeouts.ofSeconds(120));
        for (var observer :
                Stream.generate(() -> elections.observe(request)).limit(100).toList()) {
            assertThat(observer.next().getKv().getValue().equals(value(0))).isTrue();
        }
    }

    @Test
    void idleStreamsDoNotKeepTheMemoryOfTheirRequests() throws Exception {
        for (int i = 0; i < 6; i++) {
            clients.watch(Transport.GRPC, WatchCreateRequest.newBuilder().setKey(value(i)));
        }
        assertThat(putFiles("later", 1)).isPositive();
    }

    private long deleteFilesOnce() {
        if (deletion == 0) {
            putFiles("files", FILES);
            var range = prefix("files");
            var request = DeleteRangeRequest.newBuilder().setKey(range.getKey()).setRangeEnd(range.getRangeEnd());
            deletion = kv().deleteRange(request.build()).getHeader().getRevision();
        }
        return deletion;
    }

    private static void assertDeletedFiles(List<Event> events) {
        assertThat(events.size()).isEqualTo(FILES);
        for (int i = 0; i < FILES; i++) {
            assertThat(events.get(i).getType()).isEqualTo(Event.EventType.DELETE);
            assertThat(events.get(i).getKv().getKey()).isEqualTo(key("files", i));
            assertThat(events.get(i).getPrevKv().getValue().equals(value(i)))
                    .as("value %d", i)
                    .isTrue();
        }
    }

    private long putFiles(String folder, int count) {
        long revision = 0;
        for (int i = 0; i < count; i++) {
            revision = kv().put(PutRequest.newBuilder()
                            .setKey(key(folder, i))
                            .setValue(value(i))
                            .build())
                    .getHeader()
                    .getRevision();
        }
        return revision;
    }

    private static WatchCreateRequest.Builder prefix(String folder) {
        return WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(folder + "/"))
                .setRangeEnd(ByteString.copyFromUtf8(folder + "0"))
                .setPrevKv(true);
    }

    private static ByteString key(String folder, int number) {
        return ByteString.copyFromUtf8("%s/%02d".formatted(folder, number));
    }

    private static ByteString value(int number) {
        var bytes = new byte[1_000_000];
        new SplittableRandom(number).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    private KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(clients.channel).withDeadlineAfter(TestTimeouts.ofSeconds(120));
    }
}

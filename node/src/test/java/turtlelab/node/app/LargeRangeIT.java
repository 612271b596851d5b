package turtlelab.node.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.api.CompactionRequest;
import turtlelab.api.DefragmentRequest;
import turtlelab.api.KVGrpc;
import turtlelab.api.KeyValue;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.RangeRequest;
import turtlelab.api.RequestOp;
import turtlelab.api.TxnRequest;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.grpc.GrpcChannels;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.TestNetwork;

/** A range that is larger than the node's whole heap. */
class LargeRangeIT {
    private static final int KEYS = 100;
    private static final RangeRequest ALL = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k"))
            .setRangeEnd(ByteString.copyFromUtf8("l"))
            .build();

    private static TestNode address;
    private static ServerProcess process;
    private static ManagedChannel channel;
    private static KVGrpc.KVBlockingStub kv;

    @BeforeAll
    static void fill(@TempDir Path folder) throws Exception {
        address = new TestNode(folder, TestNetwork.allocate(), 1);
        process = ServerProcess.startTurtled(folder.resolve("log"), Map.of("TURTLED_HEAP", "96m"), address.flags(""));
        eventually("the node has published its name", process::output, it -> it.contains("published"));
        channel = GrpcChannels.to(address.clientUrl(), ClientCredentials.NONE)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
        kv = KVGrpc.newBlockingStub(channel);
        putAll();
    }

    private static long putAll() {
        long revision = 0;
        for (int i = 0; i < KEYS; i++) {
            var key = ByteString.copyFromUtf8("k%03d".formatted(i));
            revision = kv.put(PutRequest.newBuilder()
                            .setKey(key)
                            .setValue(valueOf(key))
                            .build())
                    .getHeader()
                    .getRevision();
        }
        return revision;
    }

    private static ByteString valueOf(ByteString key) {
        return ByteString.copyFromUtf8(key.toStringUtf8().repeat(1 << 18));
    }

    @AfterAll
    static void stop() throws Exception {
        channel.shutdownNow();
        process.close();
    }

    private static List<String> intactKeys(List<KeyValue> found) {
        return found.stream()
                .filter(it -> it.getValue().equals(valueOf(it.getKey())))
                .map(it -> it.getKey().toStringUtf8())
                .toList();
    }

    @Test
    void itArrivesAsOneResponseAlsoWhenSortedAndLimited() {
        assertThat(intactKeys(kv.range(ALL).getKvsList())).hasSize(KEYS).isSorted();

        var last = kv.range(ALL.toBuilder()
                .setLimit(20)
                .setSortOrder(RangeRequest.SortOrder.DESCEND)
                .build());
        assertThat(intactKeys(last.getKvsList())).hasSize(20).startsWith("k099").endsWith("k080");
        assertThat(last.getMore()).isTrue();
        assertThat(last.getCount()).isEqualTo(KEYS);
    }

    @Test
    void aStreamKeepsItsRevisionThroughACompactionAndADefragmentation() {
        var parts = kv.rangeStream(ALL);
        var whole = parts.next().getRangeResponse().toBuilder();
        assertThat(whole.hasHeader()).isFalse();

        long newest = putAll();
        var _ = kv.compact(CompactionRequest.newBuilder()
                .setRevision(newest)
                .setPhysical(true)
                .build());
        var _ = MaintenanceGrpc.newBlockingStub(channel).defragment(DefragmentRequest.getDefaultInstance());
        parts.forEachRemaining(it -> whole.mergeFrom(it.getRangeResponse()));

        assertThat(intactKeys(whole.getKvsList())).hasSize(KEYS);
        assertThat(whole.getKvs(KEYS - 1).getModRevision())
                .isEqualTo(newest - KEYS)
                .isEqualTo(whole.getHeader().getRevision());
    }

    /** The memory budget has room for three. */
    @Test
    void canceledResponsesReleaseTheirMemory() throws Exception {
        for (int i = 0; i < 6; i++) {
            var call = channel.newCall(KVGrpc.getRangeMethod(), CallOptions.DEFAULT);
            var begun = new CountDownLatch(1);
            call.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onHeaders(Metadata headers) {
                            begun.countDown();
                        }
                    },
                    new Metadata());
            call.sendMessage(ALL);
            call.halfClose();

            assertThat(begun.await(TestTimeouts.seconds(30), TimeUnit.SECONDS)).isTrue();
            call.cancel("enough", null);
        }
    }

    @Test
    void theGatewaySendsItAsOneDocument() throws Exception {
        var json = Json.read(address.v3("/kv/range", "{\"key\":\"aw==\",\"range_end\":\"bA==\",\"limit\":30}"));

        assertThat(json.path("kvs").size()).isEqualTo(30);
        assertThat(json.path("count").asInt()).isEqualTo(KEYS);
    }

    @Test
    void aWebSocketSendsItAsOneMessage() throws Exception {
        var text = new StringBuilder();
        var message = new CompletableFuture<String>();
        var listener = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean isLast) {
                text.append(part);
                if (isLast) {
                    message.complete(text.toString());
                }
                return WebSocket.Listener.super.onText(socket, part, isLast);
            }
        };
        try (var client = HttpClient.newHttpClient()) {
            var url = URI.create(address.clientUrl().replace("http", "ws") + "/v3/kv/range");
            var socket = client.newWebSocketBuilder().buildAsync(url, listener).join();
            socket.sendText("{\"key\":\"aw==\",\"range_end\":\"bA==\",\"limit\":10}", true)
                    .join();
            var json = Json.read(message.get(TestTimeouts.seconds(60), TimeUnit.SECONDS));
            socket.abort();

            assertThat(json.path("kvs").size()).isEqualTo(10);
            assertThat(json.path("count").asInt()).isEqualTo(KEYS);
        }
    }

    @Test
    void aTransactionIsStillLimitedAndTheLogNamesTheSetting() throws Exception {
        var txn = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestRange(ALL))
                .build();

        assertThatThrownBy(() -> kv.txn(txn)).hasMessageContaining("raise the heap");
        assertThat(process.output()).contains("the response to Txn was too large", "TURTLED_HEAP");
    }
}

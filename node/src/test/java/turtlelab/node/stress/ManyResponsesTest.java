package turtlelab.node.stress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import turtlelab.api.CompactionRequest;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.DeleteRangeResponse;
import turtlelab.api.KVGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.RangeRequest;
import turtlelab.api.RangeResponse;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.grpc.RequestLimits;
import turtlelab.node.http.TestPort;

/**
 * Tests many large concurrent responses to clients that do not read. The memory budget fits two.
 */
class ManyResponsesTest {
    private static final int LARGE = 100_000;
    private static final int BUDGET = 250_000;
    private static final int WINDOW = 64 * 1024;
    private static final String LESS = "{\"key\":\"bGVzcw==\"}";
    private static final Duration NEVER = Duration.ofHours(1);

    private TestPort port;
    private ManagedChannel channel;

    private void open(Duration stallTimeout) throws Exception {
        port = new TestPort(new RequestLimits(128, 1_572_864, BUDGET, 1 << 23, NEVER, stallTimeout, 0));
        channel = connection();
    }

    private ManagedChannel connection() {
        return NettyChannelBuilder.forAddress(port.address())
                .usePlaintext()
                .flowControlWindow(WINDOW)
                .build();
    }

    @AfterEach
    void close() throws Exception {
        channel.shutdownNow().awaitTermination(TestTimeouts.seconds(20), TimeUnit.SECONDS);
        port.close();
    }

    @Test
    void anAppliedDeleteReturnsItsPreviousValueOnceMemoryIsFree() throws Exception {
        open(NEVER);
        var holders = fillBudget();
        var deletes = new ArrayList<ListenableFuture<DeleteRangeResponse>>();
        for (int i = 0; i < 6; i++) {
            put("k" + i);
            deletes.add(KVGrpc.newFutureStub(channel).deleteRange(delete("k" + i)));
            awaitQueue(deletes.size());
            assertThat(read(range("k" + i)).get().getCount()).isZero();
            put("k" + i, "newer");
        }
        holders.forEach(UnreadCall::cancel);

        for (var delete : deletes) {
            assertThat(delete.get().getPrevKvs(0).getValue().size()).isEqualTo(LARGE);
        }
    }

    @Test
    void aWriteWhoseValuesAreCompactedWhileItWaitsSaysThatItWasApplied() throws Exception {
        open(NEVER);
        var holders = fillBudget();
        var delete = KVGrpc.newFutureStub(channel).deleteRange(delete("k"));
        awaitQueue(1);
        long revision = read(range("k")).get().getHeader().getRevision();
        var _ = KVGrpc.newBlockingStub(channel)
                .compact(CompactionRequest.newBuilder().setRevision(revision).build());
        holders.forEach(UnreadCall::cancel);

        assertThat(failure(delete)).hasMessageStartingWith("UNKNOWN: etcdserver: the write was applied");
    }

    private List<UnreadCall<?>> fillBudget() throws InterruptedException {
        put("k");
        return List.of(unread(), unread());
    }

    private void awaitQueue(int waiters) {
        eventually(waiters + " responses wait", port::waitingResponses, it -> it == waiters);
    }

    @Test
    void aReadWaitsForItsTurn() throws Exception {
        open(NEVER);
        put("k");
        var first = unread();
        var second = unread();
        var third = read(range("k"));
        awaitQueue(1);
        put("small", "1");
        assertThat(read(range("small")).get().getKvsCount()).isOne();
        assertThat(third.isDone()).isFalse();
        first.cancel();
        assertThat(third.get(TestTimeouts.seconds(20), TimeUnit.SECONDS)
                        .getKvs(0)
                        .getValue()
                        .size())
                .isEqualTo(LARGE);
        second.cancel();
        for (int i = 0; i < 5; i++) { // A sent response holds no memory.
            assertThat(read(range("k"))
                            .get(TestTimeouts.seconds(20), TimeUnit.SECONDS)
                            .getKvsCount())
                    .isOne();
        }
    }

    /** A response that holds half of the budget, since its client does not read it. */
    private UnreadCall<?> unread() throws InterruptedException {
        var call = new UnreadCall<>(KVGrpc.getRangeMethod(), range("k"));
        assertThat(call.awaitHeaders()).isTrue();
        return call;
    }

    @Test
    void aClientThatDoesNotReadIsDisconnectedOnceAnotherWaits() throws Exception {
        open(Duration.ofMillis(100));
        var holders = fillBudget();
        var patient = new UnreadCall<>(KVGrpc.getRangeMethod(), range("k"));

        assertThat(patient.awaitHeaders()).isTrue();
        eventually("a stalled client is disconnected", () -> holders.stream().anyMatch(UnreadCall::isDisconnected));
        patient.cancel();
        holders.forEach(UnreadCall::cancel);
    }

    @Test
    void callsLeaveTheQueueWhenTheirClientsGiveUp() throws Exception {
        open(NEVER);
        var holders = fillBudget();
        put("less", "v".repeat(LARGE / 2));
        var overGrpc = read(range("k"));
        try (var overHttp =
                new Socket(port.address().getAddress(), port.address().getPort())) {
            var request = "POST /v3/kv/range HTTP/1.1\r\nHost: x\r\nContent-Length: 18\r\n\r\n" + LESS;
            overHttp.getOutputStream().write(request.getBytes(UTF_8));
            awaitQueue(2);
        }
        awaitQueue(1);
        assertThat(overGrpc.cancel(true)).isTrue();
        awaitQueue(0);
        holders.forEach(UnreadCall::cancel);
    }

    @Test
    void aCallOfTheGatewayWaitsForItsTurn() throws Exception {
        open(NEVER);
        var holders = fillBudget();
        put("less", "v".repeat(LARGE / 2));
        var response = new FutureTask<>(() -> posted(LESS));
        Thread.ofVirtual().name("client").start(response);
        awaitQueue(1);
        holders.forEach(UnreadCall::cancel);

        assertThat(response.get()).startsWith("200").contains("dnZ2");
    }

    /** As text it takes twice as much again. */
    @Test
    void theGatewayReservesMemoryForTheJsonText() throws Exception {
        open(NEVER);
        put("k");
        put("less", "v".repeat(LARGE / 2));
        for (int i = 0; i < 5; i++) {
            assertThat(posted("{\"key\":\"aw==\"}")).startsWith("429").contains("response too large");
            assertThat(posted(LESS)).startsWith("200").contains("dnZ2");
        }
        var streamed = read(range("k")).get();
        assertThat(streamed.getKvsCount()).isOne();
    }

    private String posted(String body) throws Exception {
        try (var client = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(URI.create(port.url() + "/v3/kv/range"))
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build();
            var answer = client.send(request, BodyHandlers.ofString());
            return answer.statusCode() + " " + answer.body();
        }
    }

    private static Throwable failure(ListenableFuture<?> future) throws InterruptedException {
        try {
            future.get();
        } catch (ExecutionException e) {
            return e.getCause();
        }
        throw new AssertionError("it was answered");
    }

    private void put(String key) {
        put(key, "v".repeat(LARGE));
    }

    private void put(String key, String value) {
        var put = PutRequest.newBuilder().setKey(utf8(key)).setValue(utf8(value));
        var _ = KVGrpc.newBlockingStub(channel).put(put.build());
    }

    private ListenableFuture<RangeResponse> read(RangeRequest request) {
        return KVGrpc.newFutureStub(channel).range(request);
    }

    private static RangeRequest range(String key) {
        return RangeRequest.newBuilder().setKey(utf8(key)).build();
    }

    private static DeleteRangeRequest delete(String key) {
        return DeleteRangeRequest.newBuilder().setKey(utf8(key)).setPrevKv(true).build();
    }

    private static ByteString utf8(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /** A call on its own connection whose response the client does not read. */
    private final class UnreadCall<A> {
        private final CompletableFuture<Boolean> begun = new CompletableFuture<>();
        private final ManagedChannel own = connection();
        private final ClientCall<?, A> call;

        <Q> UnreadCall(MethodDescriptor<Q, A> method, Q request) {
            var started = own.newCall(method, CallOptions.DEFAULT);
            started.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onHeaders(Metadata headers) {
                            begun.complete(true);
                        }

                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            begun.complete(false);
                        }
                    },
                    new Metadata());
            started.sendMessage(request);
            started.halfClose();
            this.call = started;
        }

        /** Whether the call got a response rather than an error. */
        boolean awaitHeaders() {
            return begun.orTimeout(TestTimeouts.seconds(20), TimeUnit.SECONDS).join();
        }

        boolean isDisconnected() {
            return own.getState(false) != ConnectivityState.READY;
        }

        void cancel() {
            call.cancel("not wanted", null);
            own.shutdown();
        }
    }
}

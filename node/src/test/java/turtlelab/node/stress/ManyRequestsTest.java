package turtlelab.node.stress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import turtlelab.api.KVGrpc;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.api.RangeRequest;
import turtlelab.api.WatchCreateRequest;
import turtlelab.api.WatchGrpc;
import turtlelab.api.WatchRequest;
import turtlelab.api.WatchResponse;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.grpc.RequestLimits;
import turtlelab.node.http.TestPort;

/** Tests many large concurrent requests. The memory budget fits two. */
class ManyRequestsTest {
    private static final int LARGE = 100_000;
    private static final int BUDGET = 250_000;
    private static final String OVERLOAD = "RESOURCE_EXHAUSTED: etcdserver: too many requests";

    private TestPort port;
    private ManagedChannel channel;

    private void open(Duration timeout) throws Exception {
        port = new TestPort(new RequestLimits(128, 1_572_864, 1 << 24, BUDGET, timeout));
        channel = NettyChannelBuilder.forAddress(port.address()).usePlaintext().build();
    }

    @AfterEach
    void close() throws Exception {
        channel.shutdownNow().awaitTermination(TestTimeouts.seconds(20), TimeUnit.SECONDS);
        port.close();
    }

    @Test
    void allOfThemAreServedInTurn() throws Exception {
        open(Duration.ofMinutes(1));
        var puts = new ArrayList<ListenableFuture<PutResponse>>();
        for (int i = 0; i < 100; i++) {
            puts.add(put("k" + i, LARGE));
        }
        for (var put : puts) {
            assertThat(put.get(TestTimeouts.seconds(20), TimeUnit.SECONDS)
                            .getHeader()
                            .getRevision())
                    .isPositive();
        }
        var last = KVGrpc.newBlockingStub(channel).range(range("k99"));
        assertThat(last.getKvs(0).getValue().size()).isEqualTo(LARGE);
    }

    @Test
    void smallOnesPassWhileLargeOnesWait() throws Exception {
        open(Duration.ofMinutes(1));
        var held = List.of(held(), held());
        var large = put("large", LARGE);
        assertThat(put("small", 1)
                        .get(TestTimeouts.seconds(20), TimeUnit.SECONDS)
                        .getHeader()
                        .getRevision())
                .isPositive();
        assertThat(large.isDone()).isFalse();
        held.getFirst().complete(null);
        assertThat(large.get(TestTimeouts.seconds(20), TimeUnit.SECONDS)
                        .getHeader()
                        .getRevision())
                .isPositive();
    }

    @Test
    void aRequestThatTimesOutWaitingGetsTheReasonAndIsNotApplied() throws Exception {
        open(Duration.ofMillis(50));
        var held = List.of(held(), held());
        assertThatThrownBy(() -> put("k", LARGE).get(TestTimeouts.seconds(20), TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasMessageEndingWith(OVERLOAD);
        var all = KVGrpc.newBlockingStub(channel).range(range("k"));
        assertThat(all.getCount()).isZero();
        held.forEach(call -> call.complete(null));
    }

    @Test
    void aCancelledRequestLeavesTheQueue() throws Exception {
        open(Duration.ofMinutes(1));
        var held = List.of(held(), held());
        for (int i = 0; i < 10; i++) {
            put("given up", LARGE).cancel(true);
        }
        var last = put("last", LARGE);
        held.getFirst().complete(null);
        assertThat(last.get(TestTimeouts.seconds(20), TimeUnit.SECONDS)
                        .getHeader()
                        .getRevision())
                .isPositive();
    }

    /** An open call that holds a large request until the returned future is completed. */
    private CompletableFuture<Void> held() throws Exception {
        var created = new CompletableFuture<WatchResponse>();
        var end = new CompletableFuture<Void>();
        var requests = WatchGrpc.newStub(channel).watch(new Responses(created));
        var large = WatchCreateRequest.newBuilder().setKey(utf8("w".repeat(LARGE)));
        requests.onNext(WatchRequest.newBuilder().setCreateRequest(large).build());
        assertThat(created.get(TestTimeouts.seconds(20), TimeUnit.SECONDS).getCreated())
                .isTrue();
        var _ = end.thenRun(() -> requests.onError(new IllegalStateException("enough")));
        return end;
    }

    private record Responses(CompletableFuture<WatchResponse> first) implements StreamObserver<WatchResponse> {
        @Override
        public void onNext(WatchResponse response) {
            first.complete(response);
        }

        @Override
        public void onError(Throwable failure) {
            first.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            first.cancel(false);
        }
    }

    private ListenableFuture<PutResponse> put(String key, int bytes) {
        var put = PutRequest.newBuilder().setKey(utf8(key)).setValue(utf8("v".repeat(bytes)));
        return KVGrpc.newFutureStub(channel).put(put.build());
    }

    private static RangeRequest range(String key) {
        return RangeRequest.newBuilder().setKey(utf8(key)).build();
    }

    private static ByteString utf8(String text) {
        return ByteString.copyFromUtf8(text);
    }
}

package turtlelab.node.stress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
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
        var _ = KVGrpc.newBlockingStub(channel).range(range("connected"));
        var method = KVGrpc.getPutMethod().toBuilder().setType(MethodDescriptor.MethodType.CLIENT_STREAMING);
        var call = channel.newCall(method.build(), CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<>() {}, new Metadata());
        call.sendMessage(PutRequest.newBuilder().setKey(utf8("w".repeat(LARGE))).build());
        eventually("the request is admitted and sent", call::isReady);
        var end = new CompletableFuture<Void>();
        var _ = end.thenRun(() -> call.cancel("enough", null));
        return end;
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

package turtlelab.node.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import turtlelab.api.KeyValue;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.grpc.stream.OpenStreams;

/** Tests responses that wait for a pool which one other response has filled. One call fits into the open streams. */
class ResponseBuilderTest {
    private static final int POOL_BYTES = 160 * 1024;
    private static final int CALL_BYTES = 1_000;
    private static final RpcResult<KeyValue> LARGE = responseOf(100_000);

    private final OpenStreams streams = new OpenStreams(CALL_BYTES);
    private final ResponseMemoryPool pool =
            new ResponseMemoryPool(new RequestLimits(128, 1, POOL_BYTES, 1, Duration.ZERO), streams);
    private final ResponseBuilder builder = new ResponseBuilder(Runnable::run);
    private final MemoryReservation holder = pool.open(1, CALL_BYTES);
    private final MemoryReservation first = pool.open(1, CALL_BYTES);
    private final MemoryReservation second = pool.open(1, CALL_BYTES);

    ResponseBuilderTest() {
        assertThat(holder.tryReserve(POOL_BYTES)).isTrue();
    }

    @AfterEach
    void nothingIsLeaked() {
        first.close();
        second.close();
        holder.close();
        assertThat(pool.memory().used()).isZero();
        assertThat(pool.waiterCount()).isZero();
        assertThat(streams.hasRoomFor(CALL_BYTES)).isTrue();
    }

    @Test
    void aSmallResponsePassesThoseThatWait() {
        assertThat(read(first, LARGE)).isNotDone();
        var small = responseOf(MemoryReservation.FREE_BYTES - 10);
        assertThat(read(second, small)).isCompletedWithValue(small);
    }

    @Test
    void theLimitOnOpenStreamsRefusesAReadButNotAnAppliedWrite() {
        assertThat(read(first, LARGE)).isNotDone();
        assertThat(read(second, LARGE)).isCompletedWithValue(RpcResult.failed(EtcdError.TOO_MANY_STREAMS));
        assertThat(write(builder, second, LARGE)).isNotDone();
    }

    @Test
    void aWaitEndsWhenItsClientGivesUp() {
        var response = read(first, LARGE);
        first.abandon();
        assertThat(response).isCompletedWithValue(RpcResult.failed(EtcdError.DEADLINE_EXCEEDED));
    }

    @Test
    void aResponseThatNeverFitsDoesNotWaitAndSaysWhetherItHasWritten() {
        var huge = responseOf(POOL_BYTES);
        assertThat(read(first, huge)).isCompletedWithValue(RpcResult.failed(EtcdError.ANSWER_TOO_LARGE));
        assertThat(write(builder, second, huge))
                .isCompletedWithValue(RpcResult.failed(EtcdError.APPLIED_BUT_TOO_LARGE));
    }

    @Test
    void overloadedReaderThreadsDoNotRefuseAnAppliedWrite() throws Exception {
        var overloaded = new ResponseBuilder(_ -> {
            throw new RejectedExecutionException();
        });
        var response = write(overloaded, first, LARGE);
        holder.close();
        assertThat(response.get(TestTimeouts.seconds(60), TimeUnit.SECONDS)).isEqualTo(LARGE);
    }

    private CompletableFuture<RpcResult<KeyValue>> read(MemoryReservation memory, RpcResult<KeyValue> result) {
        return builder.finishRead(memory, result, () -> CompletableFuture.completedFuture(result));
    }

    private static CompletableFuture<RpcResult<KeyValue>> write(
            ResponseBuilder builder, MemoryReservation memory, RpcResult<KeyValue> result) {
        return builder.finishWrite(memory, result, () -> CompletableFuture.completedFuture(result));
    }

    private static RpcResult<KeyValue> responseOf(int bytes) {
        var value = ByteString.copyFrom(new byte[bytes]);
        return RpcResult.ok(KeyValue.newBuilder().setValue(value).build());
    }
}

package turtlelab.node.http.v2;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.TimeSource;
import turtlelab.node.grpc.MemoryReservation;
import turtlelab.node.grpc.RequestLimits;
import turtlelab.node.grpc.ResponseMemoryPool;
import turtlelab.node.grpc.stream.OpenStreams;
import turtlelab.node.replica.FakeReplica;

/** Tests large v2 responses and events while another response holds all the memory for them. */
class V2WaitingTest {
    private static final int POOL_BYTES = 256 * 1024;
    private static final int STREAM_BYTES = 1 << 20;
    private static final String OLD = "o".repeat(50_000);
    private static final String NEW = "n".repeat(50_000);

    private final OpenStreams streams = new OpenStreams(STREAM_BYTES);
    private final ResponseMemoryPool pool =
            new ResponseMemoryPool(new RequestLimits(128, 1, POOL_BYTES, 1, Duration.ZERO), streams);
    private final MemoryReservation holder = pool.open(1, 0);
    private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    private V2Port<FakeReplica> port;

    @BeforeEach
    void fillThePool() throws Exception {
        port = new V2Port<>(new FakeReplica(), TimeSource.SYSTEM, pool);
        setQuietly(OLD);
        assertThat(holder.tryReserve(POOL_BYTES)).isTrue();
    }

    @AfterEach
    void close() throws Exception {
        holder.close();
        clients.close();
        port.close();
    }

    @Test
    void aWriteKeepsItsValuesWhileItWaitsAndAReadIsRepeated() throws Exception {
        var read = sendAndAwaitQueue("GET", "", 1);
        var write = sendAndAwaitQueue("PUT", "value=" + NEW, 2);
        setQuietly("newest");
        holder.close();

        assertThat(read.get().body()).contains("newest");
        assertThat(write.get().body()).contains(OLD, NEW);
        assertThat(write.get().status()).isEqualTo(200);
    }

    @Test
    void beyondTheLimitOnOpenStreamsAWriteIsRefusedBeforeItIsApplied() throws Exception {
        var read = sendAndAwaitQueue("GET", "", 1);
        streams.reserve(STREAM_BYTES);
        assertThat(send("DELETE", "").body()).contains("too many open streams");
        assertThat(send("GET", "").body()).contains("too many open streams");
        streams.release(STREAM_BYTES);
        holder.close();

        assertThat(read.get().body()).contains(OLD);
    }

    @Test
    void watchersWaitInTheQueueAndLeaveItWhenTheyDisconnect() throws Exception {
        try (var patient = LongPollClient.send(port.http(), "/v2/keys/k?wait=true")) {
            assertThat(patient.head()).contains("200");
            try (var impatient = LongPollClient.send(port.http(), "/v2/keys/k?wait=true")) {
                assertThat(impatient.head()).contains("200");
                setQuietly(NEW);
                awaitQueue(2);
            }
            awaitQueue(1);
            holder.close();
            assertThat(patient.rest()).contains(OLD, NEW);
        }
    }

    @Test
    void aReadLeavesTheQueueWhenItsClientDisconnects() throws Exception {
        try (var _ = LongPollClient.send(port.http(), "/v2/keys/k")) {
            awaitQueue(1);
        }
        awaitQueue(0);
        assertThat(streams.hasRoomFor(STREAM_BYTES)).isTrue();
    }

    private Future<RawHttp.Reply> sendAndAwaitQueue(String method, String body, int waiters) {
        var reply = clients.submit(() -> send(method, body));
        awaitQueue(waiters);
        return reply;
    }

    private void awaitQueue(int waiters) {
        eventually(waiters + " responses wait", pool::waiterCount, it -> it == waiters);
    }

    private void setQuietly(String value) throws IOException {
        assertThat(send("PUT", "noValueOnSuccess=true&value=" + value).status()).isIn(200, 201);
    }

    private RawHttp.Reply send(String method, String body) throws IOException {
        return port.http().send(new RawHttp.Request(method, "/v2/keys/k", List.of(), body));
    }
}

package turtlelab.node.grpc.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.api.CampaignRequest;
import turtlelab.api.LeaderRequest;
import turtlelab.api.LeaderResponse;
import turtlelab.api.LockRequest;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.Bytes;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.auth.AuthGuard;
import turtlelab.node.grpc.stream.OpenStreams;
import turtlelab.node.grpc.stream.PieceLoader;
import turtlelab.node.grpc.stream.StreamListener;
import turtlelab.node.grpc.stream.StreamServer;
import turtlelab.node.grpc.stream.UnbufferedSink;
import turtlelab.node.lease.StandaloneLessor;
import turtlelab.node.lease.concurrency.LockQueues;
import turtlelab.node.replica.FakeReplica;
import turtlelab.node.state.Command;
import turtlelab.node.state.auth.RequiredPermission;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.KvResponse;
import turtlelab.node.state.mvcc.KvResult;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.mvcc.RangeOptions;

/** Tests clients that disconnect during Lock, Campaign or Observe. */
class LockCancellationTest {
    private final FakeReplica replica = new FakeReplica();
    private final LockQueues queues = LockQueues.start(replica, StandaloneLessor.of(replica));
    private final AuthGuard guard = new AuthGuard(replica, Optional.empty());
    private final OpenStreams streams = new OpenStreams(1 << 20);
    private final LockCalls locks = new LockCalls(guard, queues);
    private final ElectionCalls elections = new ElectionCalls(guard, queues);

    @BeforeEach
    void grantLeases() {
        replica.execute(new Command.GrantLease(1, 600)).join();
        replica.execute(new Command.GrantLease(2, 600)).join();
    }

    @AfterEach
    void close() {
        queues.close();
    }

    /** Interrupting a reading thread would close the store's file for all threads. */
    @Test
    void aDisconnectDoesNotInterruptTheReadingThread() throws Exception {
        var reading = new CountDownLatch(1);
        var gone = new AtomicBoolean();
        var interrupted = new CompletableFuture<Boolean>();
        var server = new BlockingCall<LeaderRequest, String>(
                "observe", guard, streams, _ -> RequiredPermission.Level.ANYBODY, (_, _) -> {
                    reading.countDown();
                    eventually("the client leaves", gone::get);
                    interrupted.complete(Thread.currentThread().isInterrupted());
                });
        var call = server.open(new Client<>(), new Metadata());
        call.request(LeaderRequest.getDefaultInstance());
        assertThat(reading.await(TestTimeouts.seconds(60), TimeUnit.SECONDS)).isTrue();
        call.closed();
        gone.set(true);
        assertThat(interrupted.get(TestTimeouts.seconds(60), TimeUnit.SECONDS)).isFalse();
    }

    @Test
    void aCancelledLockLeavesTheQueue() {
        ask(locks.lock(streams), lock(1));
        eventually("the lock's queue has length 1", () -> keys("l/"), it -> it == 1);
        var second = ask(locks.lock(streams), lock(2));
        eventually("the lock's queue has length 2", () -> keys("l/"), it -> it == 2);
        second.closed();
        eventually("the key of the canceled call is gone", () -> keys("l/"), it -> it == 1);
    }

    /** The key has an implicit lease, which is kept alive through the Raft leader. */
    @Test
    void aCancelledCampaignWithoutALeaseLeavesNothingBehind() {
        ask(elections.campaign(streams), candidate("one"));
        eventually("the election's queue has length 1", () -> keys("e/"), it -> it == 1);
        var second = ask(elections.campaign(streams), candidate("two"));
        eventually("the election's queue has length 2", () -> keys("e/"), it -> it == 2);
        int leases = replica.state().leases().grantedFrom(0).size();
        second.closed();
        eventually("the key of the canceled campaign is gone", () -> keys("e/"), it -> it == 1);
        eventually("its lease is gone", () -> replica.state().leases().grantedFrom(0), it -> it.size() == leases - 1);
    }

    @Test
    void aSlowObserverStillReceivesTheLatestValue() {
        var client = new Client<LeaderResponse>();
        client.ready.set(false);
        var call = elections.observe(streams, new PieceLoader(1 << 20)).open(client, new Metadata());
        put("e/1");
        call.request(LeaderRequest.newBuilder().setName(bytes("e")).build());
        replica.execute(new Command.Write(delete("e/1"))).join();
        put("e/2");
        client.ready.set(true);
        call.ready();
        eventually("the observer has the latest leader", () -> client.last, it -> it.startsWith("e/2"));
        call.closed();
    }

    private void put(String key) {
        var put = new Operation.Put(Bytes.utf8(key), Bytes.EMPTY, 0, false, false, false);
        replica.execute(new Command.Write(put)).join();
    }

    private static Operation delete(String key) {
        return new Operation.Delete(KeyRange.single(Bytes.utf8(key)), false);
    }

    private long keys(String prefix) {
        var end = prefix.substring(0, prefix.length() - 1) + "0";
        var below = new KeyRange(Bytes.utf8(prefix), Bytes.utf8(end));
        return replica.state().kv().range(new Operation.Range(below, RangeOptions.ALL))
                        instanceof KvResponse.Success(KvResult.Ranged(var _, var count, var _, var _))
                ? count
                : -1;
    }

    private static LockRequest lock(long lease) {
        return LockRequest.newBuilder().setName(bytes("l")).setLease(lease).build();
    }

    private static CampaignRequest candidate(String value) {
        return CampaignRequest.newBuilder()
                .setName(bytes("e"))
                .setValue(bytes(value))
                .build();
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static <Q, A> StreamListener<Q> ask(StreamServer<Q, A> server, Q request) {
        var call = server.open(new Client<>(), new Metadata());
        call.request(request);
        return call;
    }

    private static final class Client<A> implements UnbufferedSink<A> {
        private final AtomicBoolean ready = new AtomicBoolean(true);
        private volatile String last = "";

        @Override
        public void send(A response) {
            if (response instanceof LeaderResponse leader) {
                last = leader.getKv().getKey().toStringUtf8();
            }
        }

        @Override
        public boolean isReady() {
            return ready.get();
        }

        @Override
        public void requestMore(int requests) {}

        @Override
        public void end() {}

        @Override
        public void fail(EtcdError error) {}
    }
}

package turtlelab.node.grpc.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.api.CampaignRequest;
import turtlelab.api.CampaignResponse;
import turtlelab.api.LeaderKey;
import turtlelab.api.LockRequest;
import turtlelab.api.LockResponse;
import turtlelab.api.ProclaimRequest;
import turtlelab.api.ResignRequest;
import turtlelab.api.ResponseHeader;
import turtlelab.api.UnlockRequest;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.Bytes;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.grpc.auth.AuthGuard;
import turtlelab.node.grpc.stream.OpenStreams;
import turtlelab.node.grpc.stream.StreamServer;
import turtlelab.node.grpc.stream.UnbufferedSink;
import turtlelab.node.lease.StandaloneLessor;
import turtlelab.node.lease.concurrency.LockQueues;
import turtlelab.node.replica.FakeReplica;
import turtlelab.node.state.Command;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.Operation;

/**
 * Tests that lock and election responses carry the revision of their own write, as in etcd 3.4.23:
 * clients watch from it or use it as a fencing token. Another write directly follows each one here.
 */
class LockRevisionTest {
    private static final LeaderKey LEADER = LeaderKey.newBuilder()
            .setName(bytes("e"))
            .setKey(bytes("e/1"))
            .setRev(2)
            .setLease(1)
            .build();

    private final FakeReplica replica = new FakeReplica();
    private final LockQueues queues = LockQueues.start(replica, StandaloneLessor.of(replica));
    private final AuthGuard guard = new AuthGuard(replica, Optional.empty());
    private final OpenStreams streams = new OpenStreams(1 << 20);
    private final LockCalls locks = new LockCalls(guard, queues);
    private final ElectionCalls elections = new ElectionCalls(guard, queues);
    private final AtomicBoolean writing = new AtomicBoolean();
    private volatile Operation next = new Operation.Put(Bytes.utf8("other"), Bytes.EMPTY, 0, false, false, false);

    @BeforeEach
    void grantLeases() {
        replica.execute(new Command.GrantLease(1, 600)).join();
        replica.execute(new Command.GrantLease(2, 600)).join();
        replica.onPublication(this::writeMore);
    }

    @AfterEach
    void close() {
        queues.close();
    }

    private void writeMore() {
        if (writing.compareAndSet(false, true)) {
            replica.execute(new Command.Write(next)).join();
            writing.set(false);
        }
    }

    @Test
    void aFreeLockReturnsTheRevisionOfItsKey() throws Exception {
        assertThat(revision(lock(1))).isEqualTo(2);
        assertThat(unlock()).isEqualTo(4);
    }

    /** A client that waited gets a revision at which it was first in the queue. */
    @Test
    void aContendedLockReturnsARevisionAtWhichItWasFree() throws Exception {
        revision(lock(1));
        var waiting = lock(2);
        eventually("the member has revision 5", () -> replica.state().kv().revision(), it -> it == 5);
        assertThat(unlock()).isEqualTo(6);
        assertThat(revision(waiting)).isBetween(6L, 7L);
    }

    /** It was not held yet at the revision of the entry. */
    @Test
    void aLockFreedRightAfterEnqueueingReturnsTheLaterRevision() throws Exception {
        revision(lock(1));
        next = new Operation.Delete(KeyRange.single(Bytes.utf8("l/1")), false);
        assertThat(revision(lock(2))).isEqualTo(5);
    }

    @Test
    void campaignReturnsTheRevisionOfItsKey() throws Exception {
        assertThat(campaign("one")).isEqualTo(2);
        assertThat(campaign("one")).as("there already").isEqualTo(3);
        assertThat(campaign("two")).as("before the change").isEqualTo(4);
    }

    @Test
    void proclaimAndResignReturnTheirOwnRevisions() throws Exception {
        campaign("one");
        var proclaim = ProclaimRequest.newBuilder().setLeader(LEADER).setValue(bytes("two"));
        assertThat(responseOf(elections.proclaim(proclaim.build(), AuthInfo.ANONYMOUS))
                        .getHeader()
                        .getRevision())
                .isEqualTo(4);
        var resign = ResignRequest.newBuilder().setLeader(LEADER);
        assertThat(responseOf(elections.resign(resign.build(), AuthInfo.ANONYMOUS))
                        .getHeader()
                        .getRevision())
                .isEqualTo(6);
    }

    private CompletableFuture<ResponseHeader> lock(long lease) {
        var request =
                LockRequest.newBuilder().setName(bytes("l")).setLease(lease).build();
        return ask(locks.lock(streams), request).thenApply(LockResponse::getHeader);
    }

    private long unlock() {
        var request = UnlockRequest.newBuilder().setKey(bytes("l/1")).build();
        return responseOf(locks.unlock(request, AuthInfo.ANONYMOUS)).getHeader().getRevision();
    }

    private long campaign(String value) throws Exception {
        var request = CampaignRequest.newBuilder().setName(bytes("e")).setLease(1);
        return revision(
                ask(elections.campaign(streams), request.setValue(bytes(value)).build())
                        .thenApply(CampaignResponse::getHeader));
    }

    private static long revision(CompletableFuture<ResponseHeader> header) throws Exception {
        return header.get(TestTimeouts.seconds(60), TimeUnit.SECONDS).getRevision();
    }

    private static <A> A responseOf(CompletableFuture<RpcResult<A>> reply) {
        return ((RpcResult.Ok<A>) reply.join()).message();
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static <Q, A> CompletableFuture<A> ask(StreamServer<Q, A> server, Q request) {
        var answer = new CompletableFuture<A>();
        server.open(new SingleResponse<>(answer), new Metadata()).request(request);
        return answer;
    }

    private record SingleResponse<A>(CompletableFuture<A> answer) implements UnbufferedSink<A> {
        @Override
        public void send(A message) {
            answer.complete(message);
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void requestMore(int requests) {}

        @Override
        public void end() {}

        @Override
        public void fail(EtcdError error) {
            answer.completeExceptionally(new IllegalStateException(error.toString()));
        }
    }
}

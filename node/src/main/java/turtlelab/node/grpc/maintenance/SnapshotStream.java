package turtlelab.node.grpc.maintenance;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.Caller;
import turtlelab.node.grpc.stream.Conversation;
import turtlelab.node.grpc.stream.StreamServer;
import turtlelab.node.replica.Replica;
import turtlelab.node.snapshot.SnapshotExport;
import turtlelab.node.storage.ImageReader;

/**
 * The Snapshot call: this member's whole state as a database of etcd, in pieces, and a SHA-256 of
 * all of them as the last piece. Works without a quorum and on learners. Each stream has a virtual
 * thread of its own, {@code snapshot-stream}, which reads only as fast as the client takes; who
 * takes nothing for a minute is given up, since the image holds disk space.
 */
public final class SnapshotStream implements Conversation<SnapshotRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotStream.class);
    private static final int PATIENCE_SECONDS = 60;
    private static final int AT_ONCE = 16;
    private static final int TURN_SECONDS = 5;

    private final Replica replica;
    private final Semaphore turns;
    private final Caller<SnapshotResponse> caller;
    private final Semaphore woken = new Semaphore(0);
    private boolean asked;
    private volatile boolean over;

    private SnapshotStream(Replica replica, Semaphore turns, Caller<SnapshotResponse> caller) {
        this.replica = replica;
        this.turns = turns;
        this.caller = caller;
    }

    /** Serves only so many at once, since each holds some pieces in memory. */
    public static StreamServer<SnapshotRequest, SnapshotResponse> server(Replica replica) {
        var turns = new Semaphore(AT_ONCE, true);
        return (caller, _) -> new SnapshotStream(replica, turns, caller);
    }

    @Override
    public void request(SnapshotRequest request) {
        asked = true;
        var _ = Thread.ofVirtual().name("snapshot-stream").start(this::runInTurn);
    }

    /** No body is an empty request too, in the gateway. */
    @Override
    public void halfClosed() {
        if (!asked) {
            request(SnapshotRequest.getDefaultInstance());
        }
    }

    @Override
    public void ready() {
        woken.release();
    }

    @Override
    public void closed() {
        over = true;
        woken.release();
    }

    private void runInTurn() {
        if (!Uninterruptibles.tryAcquireUninterruptibly(turns, TURN_SECONDS, TimeUnit.SECONDS)) {
            caller.fail(EtcdError.TOO_MANY_REQUESTS);
            return;
        }
        try {
            run();
        } finally {
            turns.release();
        }
    }

    private void run() {
        ImageReader image;
        try {
            image = replica.upkeep().image().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (Exception e) {
            LOG.warn("no image of the state for a snapshot", e);
            caller.fail(EtcdError.TIMED_OUT);
            return;
        }
        try (image) {
            SnapshotExport.send(image, this::send);
            caller.end();
        } catch (ClosedChannelException _) {
            LOG.debug("nobody waits for the rest of a snapshot");
        } catch (IOException | RuntimeException e) {
            LOG.error("a snapshot could not be read", e);
            caller.fail(EtcdError.INTERNAL);
        }
    }

    private void send(ByteBuffer piece, long remaining) throws ClosedChannelException {
        try {
            if (!awaitReady()) {
                throw new ClosedChannelException();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new ClosedChannelException();
        }
        var blob = UnsafeByteOperations.unsafeWrap(piece);
        caller.send(
                SnapshotResponse.newBuilder().setRemainingBytes(remaining).setBlob(blob).build());
    }

    /** False when nobody waits for more. */
    private boolean awaitReady() throws InterruptedException {
        while (!over && !caller.isReady()) {
            if (!woken.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                caller.fail(EtcdError.TIMED_OUT);
                return false;
            }
            woken.drainPermits();
        }
        return !over;
    }
}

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
 * The Snapshot call, which streams this member's state as an etcd database in chunks, followed by their SHA-256. Works without a quorum and on learners. Each stream runs on a virtual thread, {@code snapshot-stream}, at the client's pace. A client that reads nothing for a minute times out, since the snapshot pins disk space.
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

    /**
 * Limits concurrent streams, since each holds some chunks in memory.
 */
    public static StreamServer<SnapshotRequest, SnapshotResponse> server(Replica replica) {
        var turns = new Semaphore(AT_ONCE, true);
        return (caller, _) -> new SnapshotStream(replica, turns, caller);
    }

    @Override
    public void request(SnapshotRequest request) {
        asked = true;
        var _ = Thread.ofVirtual().name("snapshot-stream").start(this::runInTurn);
    }

    /**
 * The gateway treats a missing body as an empty request.
 */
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
            LOG.warn("failed to capture the state for a snapshot", e);
            caller.fail(EtcdError.TIMED_OUT);
            return;
        }
        try (image) {
            SnapshotExport.send(image, this::send);
            caller.end();
        } catch (ClosedChannelException _) {
            LOG.debug("snapshot stream closed before it was complete");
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

    /**
 * Returns false if the call has ended or timed out.
 */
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

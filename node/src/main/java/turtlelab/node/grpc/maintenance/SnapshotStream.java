package turtlelab.node.grpc.maintenance;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.api.SnapshotRequest;
import turtlelab.api.SnapshotResponse;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.ResponseSink;
import turtlelab.node.grpc.stream.StreamListener;
import turtlelab.node.grpc.stream.StreamServer;
import turtlelab.node.replica.Replica;
import turtlelab.node.snapshot.SnapshotExport;
import turtlelab.node.storage.StateSnapshotReader;

/**
 * The Snapshot call, which streams this member's state as an etcd database in chunks, followed by
 * their SHA-256. Works without a quorum and on learners. Each stream runs on a virtual thread,
 * {@code snapshot-stream}, at the client's pace. A client that reads nothing for a minute times
 * out, since the snapshot pins disk space.
 */
public final class SnapshotStream implements StreamListener<SnapshotRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotStream.class);
    private static final int TIMEOUT_SECONDS = 60;
    private static final int MAX_STREAMS = 16;
    private static final int PERMIT_WAIT_SECONDS = 5;

    private final Replica replica;
    private final Semaphore permits;
    private final ResponseSink<SnapshotResponse> sink;
    private final Semaphore woken = new Semaphore(0);
    private boolean started;
    private volatile boolean closed;

    private SnapshotStream(
            Replica replica, Semaphore permits, ResponseSink<SnapshotResponse> sink) {
        this.replica = replica;
        this.permits = permits;
        this.sink = sink;
    }

    /** Limits concurrent streams, since each holds some chunks in memory. */
    public static StreamServer<SnapshotRequest, SnapshotResponse> server(Replica replica) {
        var permits = new Semaphore(MAX_STREAMS, true);
        return (sink, _) -> new SnapshotStream(replica, permits, sink);
    }

    @Override
    public void request(SnapshotRequest request) {
        started = true;
        var _ = Thread.ofVirtual().name("snapshot-stream").start(this::runWithPermit);
    }

    /** The gateway treats a missing body as an empty request. */
    @Override
    public void halfClosed() {
        if (!started) {
            request(SnapshotRequest.getDefaultInstance());
        }
    }

    @Override
    public void ready() {
        woken.release();
    }

    @Override
    public void closed() {
        closed = true;
        woken.release();
    }

    private void runWithPermit() {
        if (!Uninterruptibles.tryAcquireUninterruptibly(
                permits, PERMIT_WAIT_SECONDS, TimeUnit.SECONDS)) {
            sink.fail(EtcdError.TOO_MANY_REQUESTS);
            return;
        }
        try {
            run();
        } finally {
            permits.release();
        }
    }

    private void run() {
        StateSnapshotReader snapshot;
        try {
            snapshot = replica.maintenance().snapshot().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (Exception e) {
            LOG.warn("failed to capture the state for a snapshot", e);
            sink.fail(EtcdError.TIMED_OUT);
            return;
        }
        try (snapshot) {
            SnapshotExport.send(snapshot, this::send);
            sink.end();
        } catch (ClosedChannelException _) {
            LOG.debug("snapshot stream closed before it was complete");
        } catch (IOException | RuntimeException e) {
            LOG.error("a snapshot could not be read", e);
            sink.fail(EtcdError.INTERNAL);
        }
    }

    private void send(ByteBuffer chunk, long remaining) throws ClosedChannelException {
        try {
            if (!awaitReady()) {
                throw new ClosedChannelException();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new ClosedChannelException();
        }
        var blob = UnsafeByteOperations.unsafeWrap(chunk);
        sink.send(SnapshotResponse.newBuilder().setRemainingBytes(remaining).setBlob(blob).build());
    }

    /** Returns false if the call has ended or timed out. */
    private boolean awaitReady() throws InterruptedException {
        while (!closed && !sink.isReady()) {
            if (!woken.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                sink.fail(EtcdError.TIMED_OUT);
                return false;
            }
            woken.drainPermits();
        }
        return !closed;
    }
}

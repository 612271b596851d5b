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
import turtlelab.node.base.HeapAccount;
import turtlelab.node.base.HeapTotal;
import turtlelab.node.base.ServerInfo;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.PacedStream;
import turtlelab.node.grpc.stream.ResponseSink;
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
public final class SnapshotStream extends PacedStream<SnapshotRequest, SnapshotResponse> {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotStream.class);
    private static final int TIMEOUT_SECONDS = 60;
    private static final int MAX_STREAMS = 16;
    private static final int PERMIT_WAIT_SECONDS = 5;

    /** A stream holds a few chunks, and several copies of its current value, which is no larger than the file. */
    private static final long MIN_STREAM_BYTES = 1 << 20;

    private static final long MAX_STREAM_BYTES = 5 << 20;

    private final Replica replica;
    private final ServerInfo info;
    private final Semaphore permits;
    private final HeapAccount memory;

    private SnapshotStream(
            Replica replica,
            Semaphore permits,
            HeapAccount memory,
            ResponseSink<SnapshotResponse> sink,
            ServerInfo info) {
        super(sink, "snapshot-stream", SnapshotRequest.getDefaultInstance());
        this.replica = replica;
        this.permits = permits;
        this.memory = memory;
        this.info = info;
    }

    /** Limits concurrent streams, since each holds some chunks in memory. */
    public static StreamServer<SnapshotRequest, SnapshotResponse> server(Replica replica, ServerInfo info) {
        var permits = new Semaphore(MAX_STREAMS, true);
        // The reserve is for one stream, so that a backup is always possible.
        var memory = HeapTotal.OF_PROCESS.openAccount(Long.MAX_VALUE, MAX_STREAM_BYTES);
        return (sink, _) -> new SnapshotStream(replica, permits, memory, sink, info);
    }

    @Override
    protected void serve(SnapshotRequest request) {
        if (!Uninterruptibles.tryAcquireUninterruptibly(permits, PERMIT_WAIT_SECONDS, TimeUnit.SECONDS)) {
            sink.fail(EtcdError.TOO_MANY_REQUESTS);
            return;
        }
        try {
            runWithinBudget();
        } finally {
            permits.release();
        }
    }

    private void runWithinBudget() {
        long bytes = Math.min(MIN_STREAM_BYTES + 4 * replica.state().size().inUse(), MAX_STREAM_BYTES);
        if (!memory.tryAcquire(bytes)) {
            sink.fail(EtcdError.TOO_MANY_REQUESTS);
            return;
        }
        try {
            run();
        } finally {
            memory.release(bytes);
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
        var blob = UnsafeByteOperations.unsafeWrap(chunk);
        send(SnapshotResponse.newBuilder()
                .setRemainingBytes(remaining)
                .setBlob(blob)
                .setVersion(info.storageVersion())
                .build());
    }
}

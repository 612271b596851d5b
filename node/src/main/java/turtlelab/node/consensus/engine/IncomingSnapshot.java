package turtlelab.node.consensus.engine;

import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftMessage.SnapshotChunk;
import turtlelab.node.consensus.RaftMessage.SnapshotOffer;
import turtlelab.node.consensus.RaftMessage.SnapshotResponse;
import turtlelab.node.consensus.RaftMessage.SnapshotResponse.Stage;
import turtlelab.node.consensus.RaftSnapshotWriter;

/** One incoming snapshot: opened, written chunk by chunk, and installed when complete. */
final class IncomingSnapshot {
    private static final int MAX_IGNORED_PROBES = 8;

    private final EnginePorts ports;
    private final SnapshotOffer offer;
    private @Nullable RaftSnapshotWriter writer;
    private boolean opening = true;
    private long accepted;
    private long written;
    private boolean installing;
    private int quietTicks;
    private int ignoredProbes;

    IncomingSnapshot(EnginePorts ports, SnapshotOffer offer) {
        this.ports = ports;
        this.offer = offer;
        ports.snapshots().accept(new SnapshotWorker.Task.Open(offer.transfer(), offer.metadata()));
    }

    boolean is(long transfer) {
        return offer.transfer() == transfer;
    }

    SnapshotOffer offer() {
        return offer;
    }

    /** Whether its writer is not open yet. */
    boolean opening() {
        return opening;
    }

    /** Whether it is too late to replace it with another snapshot. */
    boolean installing() {
        return installing;
    }

    void opened(RaftSnapshotWriter opened) {
        opening = false;
        writer = opened;
        respond(Stage.RECEIVING);
    }

    /**
     * Handles the sender's progress probe. During a write it is ignored, since the current offset
     * would look like a loss and a response follows anyway; but not forever, or the sender would
     * time out.
     */
    void probed() {
        quietTicks = 0;
        if (installing) {
            written = accepted; // All is received; any error is reported once it is known.
        }
        if (!opening && (accepted == written || ++ignoredProbes == MAX_IGNORED_PROBES)) {
            ignoredProbes = 0;
            respond(Stage.RECEIVING);
        }
    }

    /** Counts a tick; returns how long the sender has been silent. */
    int tick() {
        return ++quietTicks;
    }

    /** Accepts the next expected chunk; for any other, responds with the current offset. */
    void received(SnapshotChunk chunk) {
        quietTicks = 0;
        if (writer == null || chunk.offset() != accepted || installing || damaged(chunk)) {
            respond(Stage.RECEIVING);
            return;
        }
        accepted += chunk.data().length();
        installing = chunk.last();
        ports.snapshots()
                .accept(new SnapshotWorker.Task.Write(chunk.transfer(), writer, chunk.data(), accepted, chunk.last()));
    }

    void written(long size, boolean last) {
        written = Math.max(written, size);
        respond(Stage.RECEIVING);
        if (last && writer != null) {
            ports.apply().accept(new ApplyWorker.Task.Install(offer.transfer(), offer.metadata(), writer));
            writer = null;
        }
    }

    /** Reports the progress to the sender. */
    void respond(Stage stage) {
        RaftMessage response =
                new SnapshotResponse(offer.to(), offer.from(), offer.term(), offer.transfer(), stage, written);
        ports.transport().send(offer.from(), response);
    }

    /** Discards the snapshot without installing it. */
    void abandon() {
        if (writer != null) {
            ports.snapshots().accept(new SnapshotWorker.Task.CloseWriter(offer.transfer(), writer));
            writer = null;
        }
    }

    private static boolean damaged(SnapshotChunk chunk) {
        var crc = new CRC32C();
        crc.update(chunk.data().raw(), 0, chunk.data().length());
        return (int) crc.getValue() != chunk.crc();
    }
}

package turtlelab.node.consensus.engine;

import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import turtlelab.node.consensus.Message;
import turtlelab.node.consensus.Message.SnapshotAnswer;
import turtlelab.node.consensus.Message.SnapshotAnswer.Stage;
import turtlelab.node.consensus.Message.SnapshotChunk;
import turtlelab.node.consensus.Message.SnapshotOffer;
import turtlelab.node.consensus.SnapshotWriter;

/**
 * One incoming snapshot: opened, written chunk by chunk, and installed when complete.
 */
final class SnapshotReceiving {
    private static final int MOST_UNHEEDED = 8;

    private final EnginePorts ports;
    private final SnapshotOffer offer;
    private @Nullable SnapshotWriter writer;
    private boolean opening = true;
    private long taken;
    private long written;
    private boolean installing;
    private int quietTicks;
    private int unheeded;

    SnapshotReceiving(EnginePorts ports, SnapshotOffer offer) {
        this.ports = ports;
        this.offer = offer;
        ports.snapshots().accept(new SnapshotWork.Task.Open(offer.transfer(), offer.mark()));
    }

    boolean is(long transfer) {
        return offer.transfer() == transfer;
    }

    SnapshotOffer offer() {
        return offer;
    }

    /**
 * Whether its writer is not open yet.
 */
    boolean opening() {
        return opening;
    }

    /**
 * Whether it is too late to replace it with another snapshot.
 */
    boolean installing() {
        return installing;
    }

    void opened(SnapshotWriter opened) {
        opening = false;
        writer = opened;
        answer(Stage.RECEIVING);
    }

    /**
 * Handles the sender's progress probe. During a write it is ignored, since the current offset would look like a loss and a response follows anyway; but not forever, or the sender would time out.
 */
    void asked() {
        quietTicks = 0;
        if (installing) {
            written = taken; // All is received; any error is reported once it is known.
        }
        if (!opening && (taken == written || ++unheeded == MOST_UNHEEDED)) {
            unheeded = 0;
            answer(Stage.RECEIVING);
        }
    }

    /**
 * Counts a tick; returns how long the sender has been silent.
 */
    int tick() {
        return ++quietTicks;
    }

    /**
 * Accepts the next expected chunk; for any other, responds with the current offset.
 */
    void received(SnapshotChunk chunk) {
        quietTicks = 0;
        if (writer == null || chunk.offset() != taken || installing || damaged(chunk)) {
            answer(Stage.RECEIVING);
            return;
        }
        taken += chunk.data().length();
        installing = chunk.last();
        ports.snapshots()
                .accept(
                        new SnapshotWork.Task.Write(
                                chunk.transfer(), writer, chunk.data(), taken, chunk.last()));
    }

    void written(long size, boolean last) {
        written = Math.max(written, size);
        answer(Stage.RECEIVING);
        if (last && writer != null) {
            ports.apply()
                    .accept(new ApplyWork.Task.Install(offer.transfer(), offer.mark(), writer));
            writer = null;
        }
    }

    /**
 * Reports the progress to the sender.
 */
    void answer(Stage stage) {
        Message answer =
                new SnapshotAnswer(
                        offer.to(), offer.from(), offer.term(), offer.transfer(), stage, written);
        ports.transport().send(offer.from(), answer);
    }

    /**
 * Discards the snapshot without installing it.
 */
    void abandon() {
        if (writer != null) {
            ports.snapshots().accept(new SnapshotWork.Task.CloseWriter(offer.transfer(), writer));
            writer = null;
        }
    }

    private static boolean damaged(SnapshotChunk chunk) {
        var crc = new CRC32C();
        crc.update(chunk.data().raw(), 0, chunk.data().length());
        return (int) crc.getValue() != chunk.crc();
    }
}

package turtlelab.node.consensus.engine;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.consensus.Message.SnapshotAnswer.Stage;
import turtlelab.node.consensus.Message.SnapshotChunk;
import turtlelab.node.consensus.Message.SnapshotOffer;

/**
 * The receiver of snapshots: one at a time, and the next starts only once the last is closed.
 */
final class SnapshotArrival {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotArrival.class);

    /** Twice as long as a sender waits for its follower. */
    private static final int GIVE_UP_ELECTIONS = 20;

    private final EngineConfig config;
    private final EnginePorts ports;
    private @Nullable SnapshotReceiving receiving;
    private @Nullable SnapshotOffer next;

    SnapshotArrival(EngineConfig config, EnginePorts ports) {
        this.config = config;
        this.ports = ports;
    }

    /**
 * A newer offer replaces the transfer in progress, unless that is already complete.
 */
    void offered(SnapshotOffer offer) {
        var current = receiving;
        if (current == null) {
            begin(offer);
        } else if (current.is(offer.transfer())) {
            current.asked();
        } else if (current.opening()) {
            next = offer;
        } else if (!current.installing()) {
            current.abandon();
            begin(offer);
        }
    }

    void received(SnapshotChunk chunk) {
        var current = at(chunk.transfer());
        if (current != null) {
            current.received(chunk);
        }
    }

    void opened(Event.Opened opened) {
        var current = at(opened.transfer());
        if (current == null || next != null) {
            var close = new SnapshotWork.Task.CloseWriter(opened.transfer(), opened.writer());
            ports.snapshots().accept(close);
            goOn();
        } else {
            current.opened(opened.writer());
        }
    }

    void written(Event.ChunkWritten written) {
        var current = at(written.transfer());
        if (current != null) {
            current.written(written.size(), written.last());
        }
    }

    void installed(Event.Installed installed) {
        LOG.info("installed a snapshot as of {}", installed.mark().index());
        var current = at(installed.transfer());
        if (current != null) {
            current.answer(Stage.INSTALLED);
            receiving = null;
        }
    }

    void failed(Event.TransferFailed failed) {
        var current = at(failed.transfer());
        if (current != null) {
            LOG.warn(
                    "the snapshot as of {} from {} is refused, and will be sent again: {}",
                    current.offer().mark().index(),
                    current.offer().from(),
                    failed.reason());
            current.answer(Stage.REJECTED);
            current.abandon();
            goOn();
        }
    }

    boolean isIdle() {
        return receiving == null;
    }

    /**
 * Discards a transfer whose sender has gone silent.
 */
    void tick() {
        var current = receiving;
        if (current != null
                && current.tick() > GIVE_UP_ELECTIONS * config.raft().electionTicks()
                && !current.opening()
                && !current.installing()) {
            LOG.warn(
                    "the snapshot as of {} is discarded: timed out waiting for {}",
                    current.offer().mark().index(),
                    current.offer().from());
            current.abandon();
            receiving = null;
        }
    }

    private void goOn() {
        var offer = next;
        next = null;
        receiving = null;
        if (offer != null) {
            begin(offer);
        }
    }

    private void begin(SnapshotOffer offer) {
        LOG.info("{} offers a snapshot as of {}", offer.from(), offer.mark().index());
        receiving = new SnapshotReceiving(ports, offer);
    }

    private @Nullable SnapshotReceiving at(long transfer) {
        return receiving != null && receiving.is(transfer) ? receiving : null;
    }
}

package turtlelab.node.consensus.engine;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.consensus.RaftMessage.SnapshotChunk;
import turtlelab.node.consensus.RaftMessage.SnapshotOffer;
import turtlelab.node.consensus.RaftMessage.SnapshotResponse.Stage;

/** The receiver of snapshots: one at a time, and the next starts only once the last is closed. */
final class SnapshotReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);

    /** Twice as long as a sender waits for its follower. */
    private static final int GIVE_UP_ELECTIONS = 20;

    private final EngineConfig config;
    private final EnginePorts ports;
    private @Nullable IncomingSnapshot receiving;
    private @Nullable SnapshotOffer next;

    SnapshotReceiver(EngineConfig config, EnginePorts ports) {
        this.config = config;
        this.ports = ports;
    }

    /** A newer offer replaces the transfer in progress, unless that is already complete. */
    void offered(SnapshotOffer offer) {
        var current = receiving;
        if (current == null) {
            begin(offer);
        } else if (current.is(offer.transfer())) {
            current.probed();
        } else if (current.opening()) {
            next = offer;
        } else if (!current.installing()) {
            current.abandon();
            begin(offer);
        }
    }

    void received(SnapshotChunk chunk) {
        var current = find(chunk.transfer());
        if (current != null) {
            current.received(chunk);
        }
    }

    void opened(EngineEvent.Opened opened) {
        var current = find(opened.transfer());
        if (current == null || next != null) {
            var close = new SnapshotWorker.Task.CloseWriter(opened.transfer(), opened.writer());
            ports.snapshots().accept(close);
            startNext();
        } else {
            current.opened(opened.writer());
        }
    }

    void written(EngineEvent.ChunkWritten written) {
        var current = find(written.transfer());
        if (current != null) {
            current.written(written.size(), written.last());
        }
    }

    void installed(EngineEvent.Installed installed) {
        LOG.info("installed a snapshot as of {}", installed.metadata().index());
        var current = find(installed.transfer());
        if (current != null) {
            current.respond(Stage.INSTALLED);
            receiving = null;
        }
    }

    void failed(EngineEvent.TransferFailed failed) {
        var current = find(failed.transfer());
        if (current != null) {
            LOG.warn(
                    "the snapshot as of {} from {} is refused, and will be sent again: {}",
                    current.offer().metadata().index(),
                    current.offer().from(),
                    failed.reason());
            current.respond(Stage.REJECTED);
            current.abandon();
            startNext();
        }
    }

    boolean isIdle() {
        return receiving == null;
    }

    /** Discards a transfer whose sender has gone silent. */
    void tick() {
        var current = receiving;
        if (current != null
                && current.tick() > GIVE_UP_ELECTIONS * config.raft().electionTicks()
                && !current.opening()
                && !current.installing()) {
            LOG.warn(
                    "the snapshot as of {} is discarded: timed out waiting for {}",
                    current.offer().metadata().index(),
                    current.offer().from());
            current.abandon();
            receiving = null;
        }
    }

    private void startNext() {
        var offer = next;
        next = null;
        receiving = null;
        if (offer != null) {
            begin(offer);
        }
    }

    private void begin(SnapshotOffer offer) {
        LOG.info("{} offers a snapshot as of {}", offer.from(), offer.metadata().index());
        receiving = new IncomingSnapshot(ports, offer);
    }

    private @Nullable IncomingSnapshot find(long transfer) {
        return receiving != null && receiving.is(transfer) ? receiving : null;
    }
}

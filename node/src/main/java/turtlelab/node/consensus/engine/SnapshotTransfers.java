package turtlelab.node.consensus.engine;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftMessage.SnapshotResponse;
import turtlelab.node.consensus.raft.RaftInput;

/** The snapshot transfers in progress: at most one to each follower, and at most one incoming. */
final class SnapshotTransfers {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTransfers.class);

    private final EngineConfig config;
    private final EnginePorts ports;
    private final Consumer<RaftInput> core;
    private final Map<MemberId, Long> captures = new TreeMap<>();
    private final Map<Long, OutgoingSnapshot> outgoing = new HashMap<>();
    private final SnapshotReceiver receiver;
    private final RetryBackoff backoff;
    private final Set<MemberId> backingOff = new TreeSet<>();
    private long term;

    SnapshotTransfers(EngineConfig config, EnginePorts ports, Consumer<RaftInput> core) {
        this.config = config;
        this.ports = ports;
        this.core = core;
        this.receiver = new SnapshotReceiver(config, ports);
        this.backoff = new RetryBackoff(config.raft().electionTicks());
    }

    /** Requests a snapshot for a follower, unless one is already in progress. */
    void wanted(MemberId to, long transfer) {
        boolean inProgress = captures.containsKey(to)
                || outgoing.values().stream().anyMatch(sending -> sending.to().equals(to));
        if (!inProgress) {
            captures.put(to, transfer);
            backingOff.add(to);
            captureWhenDue();
        }
    }

    /**
     * Sets the term in which this node is leader, or 0; a change cancels all outgoing transfers.
     */
    void setLeaderTerm(long newTerm) {
        if (newTerm != term) {
            term = newTerm;
            captures.clear();
            backingOff.clear();
            backoff.forgetAll();
            for (var sending : outgoing.values()) {
                LOG.info("the snapshot for {} is cancelled: this member is no longer the leader", sending.to());
                sending.close();
            }
            outgoing.clear();
        }
    }

    /** Starts sending a snapshot, and returns its receiver, unless it is no longer wanted. */
    Optional<MemberId> captured(EngineEvent.Captured captured) {
        var to = wantedBy(captured.transfer());
        if (to == null) {
            ports.snapshots().accept(new SnapshotWorker.Task.CloseReader(captured.transfer(), captured.reader()));
            return Optional.empty();
        }
        captures.remove(to);
        LOG.info(
                "sending {} a snapshot as of {}",
                to,
                captured.reader().metadata().index());
        var route = new OutgoingSnapshot.Route(config.raft().self(), to, term, captured.transfer());
        outgoing.put(captured.transfer(), new OutgoingSnapshot(config, ports, route, captured.reader()));
        return Optional.of(to);
    }

    void read(EngineEvent.ChunkRead chunk) {
        var sending = outgoing.get(chunk.transfer());
        if (sending != null) {
            sending.read(chunk.data(), chunk.last());
        }
    }

    /** A snapshot message that the core found to be of the current term. */
    void received(RaftMessage message) {
        switch (message) {
            case RaftMessage.SnapshotOffer offer -> receiver.offered(offer);
            case RaftMessage.SnapshotChunk chunk -> receiver.received(chunk);
            case SnapshotResponse response -> onResponse(response);
            default -> throw new IllegalArgumentException("not a snapshot message: " + message);
        }
    }

    void opened(EngineEvent.Opened opened) {
        receiver.opened(opened);
    }

    void written(EngineEvent.ChunkWritten written) {
        receiver.written(written);
    }

    void installed(EngineEvent.Installed installed) {
        core.accept(new RaftInput.SnapshotInstalled(installed.metadata()));
        receiver.installed(installed);
    }

    void failed(EngineEvent.TransferFailed failed) {
        var to = wantedBy(failed.transfer());
        if (to != null) {
            captures.remove(to);
            backoff.refused(to);
            LOG.warn("cannot capture a snapshot for {}: {}", to, failed.reason());
            core.accept(new RaftInput.SnapshotSent(to, 0));
        }
        refused(failed.transfer(), failed.reason());
        receiver.failed(failed);
    }

    /** Whether no snapshot is wanted, sent or received. */
    boolean isIdle() {
        return captures.isEmpty() && outgoing.isEmpty() && receiver.isIdle();
    }

    void tick() {
        receiver.tick();
        backoff.tick();
        captureWhenDue();
        for (var transfer : outgoing.keySet().stream().sorted().toList()) {
            var sending = outgoing.get(transfer);
            if (sending != null && !sending.tick()) {
                abort(transfer, "the follower does not respond, or has lost the data it received");
            }
        }
    }

    private void onResponse(SnapshotResponse response) {
        var sending = outgoing.get(response.transfer());
        if (sending == null || response.term() != term) {
            return;
        }
        switch (response.stage()) {
            case RECEIVING -> sending.onAck(response.offset());
            case INSTALLED -> installed(response.transfer());
            case REJECTED -> refused(response.transfer(), "the follower rejected it");
        }
    }

    private void captureWhenDue() {
        for (var waiting = backingOff.iterator(); waiting.hasNext(); ) {
            var to = waiting.next();
            if (backoff.isOver(to)) {
                waiting.remove();
                ports.apply().accept(new ApplyWorker.Task.Capture(Objects.requireNonNull(captures.get(to))));
            }
        }
    }

    private void installed(long transfer) {
        var sending = outgoing.get(transfer);
        if (sending != null) {
            LOG.info("{} has installed the snapshot as of {}", sending.to(), sending.index());
            backoff.installed(sending.to());
            end(sending, transfer, sending.index());
        }
    }

    private void refused(long transfer, String why) {
        var sending = outgoing.get(transfer);
        if (sending != null) {
            backoff.refused(sending.to());
            abort(transfer, why);
        }
    }

    private void abort(long transfer, String why) {
        var sending = outgoing.get(transfer);
        if (sending != null) {
            LOG.warn("the snapshot for {} failed after {} bytes: {}", sending.to(), sending.acknowledged(), why);
            end(sending, transfer, 0);
        }
    }

    private void end(OutgoingSnapshot sending, long transfer, long installed) {
        outgoing.remove(transfer);
        sending.close();
        core.accept(new RaftInput.SnapshotSent(sending.to(), installed));
    }

    private @Nullable MemberId wantedBy(long transfer) {
        for (var capture : captures.entrySet()) {
            if (capture.getValue() == transfer) {
                return capture.getKey();
            }
        }
        return null;
    }

    /**
     * An exponential backoff for a member that rejected a snapshot, perhaps because its disk is
     * full: resending everything at once would not help.
     */
    static final class RetryBackoff {
        private static final int MAX_ELECTIONS = 16;

        private final int electionTicks;
        private final Map<MemberId, Pause> pauses = new HashMap<>();
        private long now;

        RetryBackoff(int electionTicks) {
            this.electionTicks = electionTicks;
        }

        private record Pause(int elections, long until) {}

        void tick() {
            now++;
        }

        boolean isOver(MemberId member) {
            var pause = pauses.get(member);
            return pause == null || pause.until() <= now;
        }

        void refused(MemberId member) {
            var before = pauses.get(member);
            int elections = before == null ? 1 : Math.min(2 * before.elections(), MAX_ELECTIONS);
            pauses.put(member, new Pause(elections, now + (long) elections * electionTicks));
        }

        void installed(MemberId member) {
            pauses.remove(member);
        }

        void forgetAll() {
            pauses.clear();
        }
    }
}

package turtlelab.node.consensus.engine;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Message;
import turtlelab.node.consensus.Message.SnapshotAnswer;
import turtlelab.node.consensus.raft.Input;

/**
 * The snapshot transfers in progress: at most one to each follower, and at most one incoming.
 */
final class SnapshotTraffic {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTraffic.class);

    private final EngineConfig config;
    private final EnginePorts ports;
    private final Consumer<Input> core;
    private final Map<MemberId, Long> captures = new TreeMap<>();
    private final Map<Long, SnapshotSending> sendings = new HashMap<>();
    private final SnapshotArrival arrival;
    private final SnapshotRest rest;
    private final Set<MemberId> resting = new TreeSet<>();
    private long term;

    SnapshotTraffic(EngineConfig config, EnginePorts ports, Consumer<Input> core) {
        this.config = config;
        this.ports = ports;
        this.core = core;
        this.arrival = new SnapshotArrival(config, ports);
        this.rest = new SnapshotRest(config.raft().electionTicks());
    }

    /**
 * Requests a snapshot for a follower, unless one is already in progress.
 */
    void wanted(MemberId to, long transfer) {
        boolean underWay =
                captures.containsKey(to)
                        || sendings.values().stream().anyMatch(sending -> sending.to().equals(to));
        if (!underWay) {
            captures.put(to, transfer);
            resting.add(to);
            captureForRested();
        }
    }

    /**
 * Sets the term in which this node is leader, or 0; a change cancels all outgoing transfers.
 */
    void leads(long newTerm) {
        if (newTerm != term) {
            term = newTerm;
            captures.clear();
            resting.clear();
            rest.forgetAll();
            for (var sending : sendings.values()) {
                LOG.info("the snapshot for {} is cancelled: this member is no longer the leader", sending.to());
                sending.close();
            }
            sendings.clear();
        }
    }

    void captured(Event.Captured captured) {
        var to = wantedBy(captured.transfer());
        if (to == null) {
            ports.snapshots()
                    .accept(
                            new SnapshotWork.Task.CloseReader(
                                    captured.transfer(), captured.reader()));
            return;
        }
        captures.remove(to);
        LOG.info("sending {} a snapshot as of {}", to, captured.reader().mark().index());
        var route = new SnapshotSending.Route(config.raft().self(), to, term, captured.transfer());
        sendings.put(
                captured.transfer(), new SnapshotSending(config, ports, route, captured.reader()));
    }

    void read(Event.ChunkRead chunk) {
        var sending = sendings.get(chunk.transfer());
        if (sending != null) {
            sending.read(chunk.data(), chunk.last());
        }
    }

    /** A snapshot message that the core found to be of the current term. */
    void received(Message message) {
        switch (message) {
            case Message.SnapshotOffer offer -> arrival.offered(offer);
            case Message.SnapshotChunk chunk -> arrival.received(chunk);
            case SnapshotAnswer answer -> answered(answer);
            default -> throw new IllegalArgumentException("not about snapshots: " + message);
        }
    }

    void opened(Event.Opened opened) {
        arrival.opened(opened);
    }

    void written(Event.ChunkWritten written) {
        arrival.written(written);
    }

    void installed(Event.Installed installed) {
        core.accept(new Input.SnapshotInstalled(installed.mark()));
        arrival.installed(installed);
    }

    void failed(Event.TransferFailed failed) {
        var to = wantedBy(failed.transfer());
        if (to != null) {
            captures.remove(to);
            rest.refused(to);
            LOG.warn("cannot capture a snapshot for {}: {}", to, failed.reason());
            core.accept(new Input.SnapshotSent(to, 0));
        }
        refused(failed.transfer(), failed.reason());
        arrival.failed(failed);
    }

    /** Whether no snapshot is wanted, sent or received. */
    boolean isIdle() {
        return captures.isEmpty() && sendings.isEmpty() && arrival.isIdle();
    }

    void tick() {
        arrival.tick();
        rest.tick();
        captureForRested();
        for (var transfer : sendings.keySet().stream().sorted().toList()) {
            var sending = sendings.get(transfer);
            if (sending != null && !sending.tick()) {
                broken(transfer, "the follower does not respond, or has lost the data it received");
            }
        }
    }

    private void answered(SnapshotAnswer answer) {
        var sending = sendings.get(answer.transfer());
        if (sending == null || answer.term() != term) {
            return;
        }
        switch (answer.stage()) {
            case RECEIVING -> sending.answered(answer.offset());
            case INSTALLED -> installed(answer.transfer());
            case REJECTED -> refused(answer.transfer(), "the follower rejected it");
        }
    }

    private void captureForRested() {
        for (var rested = resting.iterator(); rested.hasNext(); ) {
            var to = rested.next();
            if (rest.isOver(to)) {
                rested.remove();
                ports.apply()
                        .accept(
                                new ApplyWork.Task.Capture(
                                        Objects.requireNonNull(captures.get(to))));
            }
        }
    }

    private void installed(long transfer) {
        var sending = sendings.get(transfer);
        if (sending != null) {
            LOG.info("{} has installed the snapshot as of {}", sending.to(), sending.index());
            rest.installed(sending.to());
            end(sending, transfer, sending.index());
        }
    }

    private void refused(long transfer, String why) {
        var sending = sendings.get(transfer);
        if (sending != null) {
            rest.refused(sending.to());
            broken(transfer, why);
        }
    }

    private void broken(long transfer, String why) {
        var sending = sendings.get(transfer);
        if (sending != null) {
            LOG.warn(
                    "the snapshot for {} failed after {} bytes: {}",
                    sending.to(),
                    sending.acknowledged(),
                    why);
            end(sending, transfer, 0);
        }
    }

    private void end(SnapshotSending sending, long transfer, long installed) {
        sendings.remove(transfer);
        sending.close();
        core.accept(new Input.SnapshotSent(sending.to(), installed));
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
 * An exponential backoff for a member that rejected a snapshot, perhaps because its disk is full: resending everything at once would not help.
 */
    static final class SnapshotRest {
        private static final int LONGEST_ELECTIONS = 16;

        private final int electionTicks;
        private final Map<MemberId, Pause> pauses = new HashMap<>();
        private long now;

        SnapshotRest(int electionTicks) {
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
            int elections =
                    before == null ? 1 : Math.min(2 * before.elections(), LONGEST_ELECTIONS);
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

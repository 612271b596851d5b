package turtlelab.node.consensus.engine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Message;
import turtlelab.node.consensus.Message.SnapshotChunk;
import turtlelab.node.consensus.SnapshotReader;

/**
 * One snapshot being sent to one follower: offered, then streamed with a window. Slow chunks are never resent. Instead a probe is queued after all chunks in flight, and whatever the follower lacks when it responds was lost.
 */
final class SnapshotSending {
    private static final int ASK_HEARTBEATS = 5;
    private static final int GIVE_UP_ELECTIONS = 10;

    private final EngineConfig config;
    private final Consumer<Message> send;
    private final Consumer<SnapshotWork.Task> work;
    private final Route route;
    private final SnapshotReader reader;
    private final SnapshotPace pace;
    private final Deque<Sent> unanswered = new ArrayDeque<>();
    private long size;
    private long acknowledged;
    private boolean behind;
    private boolean wanted;
    private boolean asked;
    private boolean reading;
    private boolean complete;
    private int budget;
    private long now;
    private int quietTicks;
    private int ticksSinceSent;

    SnapshotSending(EngineConfig config, EnginePorts ports, Route route, SnapshotReader reader) {
        this.config = config;
        this.send = message -> ports.transport().send(message.to(), message);
        this.work = ports.snapshots();
        this.route = route;
        this.reader = reader;
        this.pace = new SnapshotPace(config);
        this.budget = config.snapshotBytesPerTick();
        offer();
    }

    /**
 * The sender, receiver, term and ID of a transfer.
 */
    record Route(MemberId from, MemberId to, long term, long transfer) {}

    /**
 * A chunk and its send time; a resent chunk is not used to measure the link's speed.
 */
    private record Sent(SnapshotChunk chunk, long tick, boolean repeated) {
        long end() {
            return chunk.offset() + chunk.data().length();
        }

        /**
 * An empty last chunk adds no byte: only the installation shows that it arrived.
 */
        boolean answeredBy(long received) {
            return end() <= received && !(chunk.last() && chunk.data().isEmpty());
        }
    }

    MemberId to() {
        return route.to();
    }

    long index() {
        return reader.mark().index();
    }

    /** How many bytes the follower has. */
    long acknowledged() {
        return acknowledged;
    }

    /**
 * Handles the follower's offset. A lower one than before is stale, or the follower restarted and lost its data: then it needs chunks that are gone here, and only a new snapshot helps.
 */
    void answered(long received) {
        boolean lost = asked && received == acknowledged;
        wanted = true;
        asked = false;
        behind = received < acknowledged;
        if (!behind) {
            acknowledged = received;
            quietTicks = 0;
        }
        while (!unanswered.isEmpty() && unanswered.getFirst().answeredBy(received)) {
            arrived(unanswered.removeFirst());
        }
        if (lost) {
            repeat();
        }
        readMore();
    }

    void read(Bytes data, boolean last) {
        reading = false;
        complete = last;
        var crc = new CRC32C();
        crc.update(data.raw(), 0, data.length());
        var chunk =
                new SnapshotChunk(
                        route.from(),
                        route.to(),
                        route.term(),
                        route.transfer(),
                        size,
                        data,
                        (int) crc.getValue(),
                        last);
        size += data.length();
        budget -= data.length();
        unanswered.addLast(new Sent(chunk, now, false));
        ticksSinceSent = 0;
        send.accept(chunk);
        readMore();
    }

    /**
 * Probes when idle; returns false if the follower has been silent or behind for too long.
 */
    boolean tick() {
        now++;
        budget = config.snapshotBytesPerTick();
        var raft = config.raft();
        int patience = behind ? 1 : GIVE_UP_ELECTIONS;
        if (++quietTicks > patience * raft.electionTicks()) {
            return false;
        }
        if (++ticksSinceSent >= ASK_HEARTBEATS * raft.heartbeatTicks()) {
            ticksSinceSent = 0;
            asked = true;
            offer();
        }
        readMore();
        return true;
    }

    void close() {
        work.accept(new SnapshotWork.Task.CloseReader(route.transfer(), reader));
    }

    private void arrived(Sent piece) {
        ticksSinceSent = 0;
        if (!piece.repeated()) {
            pace.answered(piece.chunk().data().length(), piece.tick(), now);
        }
    }

    private void repeat() {
        for (int left = unanswered.size(); left > 0; left--) {
            var chunk = unanswered.removeFirst().chunk();
            unanswered.addLast(new Sent(chunk, now, true));
            send.accept(chunk);
        }
    }

    private void offer() {
        send.accept(
                new Message.SnapshotOffer(
                        route.from(), route.to(), route.term(), route.transfer(), reader.mark()));
    }

    private void readMore() {
        if (wanted && !reading && !complete && budget > 0 && pace.hasRoom(size - acknowledged)) {
            reading = true;
            work.accept(new SnapshotWork.Task.Read(route.transfer(), reader, pace.pieceBytes()));
        }
    }

    /**
 * A congestion window that limits the bytes in flight to what the link carries within a heartbeat. All other messages to the member queue behind them, and a follower that gets none for too long starts an election.
 */
    static final class SnapshotPace {
        private static final int SMALLEST_PIECE = 4 << 10;

        private final EngineConfig config;
        private final int smallest;
        private final long most;
        private long window;
        private long quickest = Integer.MAX_VALUE;
        private long slowedAt = -1;

        SnapshotPace(EngineConfig config) {
            this.config = config;
            this.smallest = Math.min(SMALLEST_PIECE, config.chunkBytes());
            this.most = (long) config.chunkBytes() * config.chunksInFlight();
            this.window = smallest;
        }

        /**
 * The size of the next chunk.
 */
        int pieceBytes() {
            return Math.clamp(window / config.chunksInFlight(), smallest, config.chunkBytes());
        }

        /**
 * Whether another chunk may be sent with this many bytes in flight.
 */
        boolean hasRoom(long underWay) {
            return underWay + pieceBytes() <= window;
        }

        /**
 * Records an acknowledged chunk. One that took longer than the fastest was queued behind others; the window is then halved, once for all chunks that were in flight.
 */
        void answered(int bytes, long sentAt, long now) {
            long took = now - sentAt;
            quickest = Math.min(quickest, took);
            if (took <= quickest + config.raft().heartbeatTicks()) {
                window = Math.min(most, window + bytes);
            } else if (sentAt > slowedAt) {
                slowedAt = now;
                window = Math.max(smallest, window / 2);
            }
        }
    }
}

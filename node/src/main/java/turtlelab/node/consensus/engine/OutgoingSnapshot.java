package turtlelab.node.consensus.engine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftMessage.SnapshotChunk;
import turtlelab.node.consensus.RaftSnapshotReader;

/**
 * One snapshot being sent to one follower: offered, then streamed with a window. Slow chunks are
 * never resent. Instead a probe is queued after all chunks in flight, and whatever the follower
 * lacks when it responds was lost.
 */
final class OutgoingSnapshot {
    private static final int PROBE_HEARTBEATS = 5;
    private static final int GIVE_UP_ELECTIONS = 10;

    private final EngineConfig config;
    private final Consumer<RaftMessage> send;
    private final Consumer<SnapshotWorker.Task> work;
    private final Route route;
    private final RaftSnapshotReader reader;
    private final SendWindow sendWindow;
    private final Deque<Sent> unacked = new ArrayDeque<>();
    private long size;
    private long acknowledged;
    private boolean behind;
    private boolean wanted;
    private boolean probed;
    private boolean reading;
    private boolean complete;
    private int budget;
    private long now;
    private int quietTicks;
    private int ticksSinceSent;

    OutgoingSnapshot(EngineConfig config, EnginePorts ports, Route route, RaftSnapshotReader reader) {
        this.config = config;
        this.send = message -> ports.transport().send(message.to(), message);
        this.work = ports.snapshots();
        this.route = route;
        this.reader = reader;
        this.sendWindow = new SendWindow(config);
        this.budget = config.snapshotBytesPerTick();
        offer();
    }

    /** The sender, receiver, term and ID of a transfer. */
    record Route(MemberId from, MemberId to, long term, long transfer) {}

    /** A chunk and its send time; a resent chunk is not used to measure the link's speed. */
    private record Sent(SnapshotChunk chunk, SendWindow.Flight flight, boolean resent) {
        long end() {
            return chunk.offset() + chunk.data().length();
        }

        /** An empty last chunk adds no byte: only the installation shows that it arrived. */
        boolean isAckedBy(long received) {
            return end() <= received && !(chunk.last() && chunk.data().isEmpty());
        }
    }

    MemberId to() {
        return route.to();
    }

    long index() {
        return reader.metadata().index();
    }

    /** How many bytes the follower has. */
    long acknowledged() {
        return acknowledged;
    }

    /**
     * Handles the follower's offset. A lower one than before is stale, or the follower restarted
     * and lost its data: then it needs chunks that are gone here, and only a new snapshot helps.
     */
    void onAck(long received) {
        boolean lost = probed && received == acknowledged;
        wanted = true;
        probed = false;
        behind = received < acknowledged;
        if (!behind) {
            acknowledged = received;
            quietTicks = 0;
        }
        while (!unacked.isEmpty() && unacked.getFirst().isAckedBy(received)) {
            arrived(unacked.removeFirst());
        }
        if (lost) {
            resend();
        }
        readMore();
    }

    void read(Bytes data, boolean last) {
        reading = false;
        complete = last;
        var crc = new CRC32C();
        crc.update(data.raw(), 0, data.length());
        var chunk = new SnapshotChunk(
                route.from(), route.to(), route.term(), route.transfer(), size, data, (int) crc.getValue(), last);
        size += data.length();
        budget -= data.length();
        unacked.addLast(new Sent(chunk, new SendWindow.Flight(data.length(), size - acknowledged, now), false));
        ticksSinceSent = 0;
        send.accept(chunk);
        readMore();
    }

    /** Probes when idle; returns false if the follower has been silent or behind for too long. */
    boolean tick() {
        now++;
        budget = config.snapshotBytesPerTick();
        var raft = config.raft();
        int maxElections = behind ? 1 : GIVE_UP_ELECTIONS;
        if (++quietTicks > maxElections * raft.electionTicks()) {
            return false;
        }
        if (++ticksSinceSent >= PROBE_HEARTBEATS * raft.heartbeatTicks()) {
            ticksSinceSent = 0;
            probed = true;
            offer();
        }
        readMore();
        return true;
    }

    void close() {
        work.accept(new SnapshotWorker.Task.CloseReader(route.transfer(), reader));
    }

    private void arrived(Sent sent) {
        ticksSinceSent = 0;
        if (!sent.resent()) {
            sendWindow.onAck(sent.flight(), now);
        }
    }

    private void resend() {
        for (int left = unacked.size(); left > 0; left--) {
            var sent = unacked.removeFirst();
            unacked.addLast(new Sent(sent.chunk(), sent.flight(), true));
            send.accept(sent.chunk());
        }
    }

    private void offer() {
        send.accept(new RaftMessage.SnapshotOffer(
                route.from(), route.to(), route.term(), route.transfer(), reader.metadata()));
    }

    private void readMore() {
        if (wanted && !reading && !complete && budget > 0 && sendWindow.hasRoom(size - acknowledged)) {
            reading = true;
            work.accept(new SnapshotWorker.Task.Read(route.transfer(), reader, sendWindow.nextChunkBytes()));
        }
    }
}

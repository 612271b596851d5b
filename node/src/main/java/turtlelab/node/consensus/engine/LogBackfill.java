package turtlelab.node.consensus.engine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.wal.LogStore;

/**
 * A stream of applied entries from the leader's WAL to one follower that lags behind the log in
 * memory. They are ordinary appends, so the core learns the progress from their acknowledgements.
 */
final class LogBackfill {
    private static final int PROBE_HEARTBEATS = 5;

    private final EngineConfig config;
    private final EnginePorts ports;
    private final OutgoingSnapshot.Route route;
    private final SendWindow window;
    private final Deque<Sent> unacked = new ArrayDeque<>();
    private long lastSent;
    private long inFlight;
    private boolean reading;
    private long now;
    private int quietTicks;

    private record Sent(long lastIndex, SendWindow.Flight flight) {}

    /** Continues after an entry of the leader's term. */
    LogBackfill(EngineConfig config, EnginePorts ports, OutgoingSnapshot.Route route, long previous) {
        this.config = config;
        this.ports = ports;
        this.route = route;
        this.window = new SendWindow(config);
        this.lastSent = previous;
    }

    long transfer() {
        return route.transfer();
    }

    /** Whether the follower's refusal of an append shows that one of this stream was lost. */
    boolean isLost(RaftMessage.AppendRefused refused, long match) {
        return refused.term() == route.term() && refused.previous() > match && refused.previous() <= lastSent;
    }

    /** Takes note of the follower's progress, and reads on if the window allows. */
    void advance(long match, long applied) {
        while (!unacked.isEmpty() && unacked.getFirst().lastIndex() <= match) {
            var flight = unacked.removeFirst().flight();
            inFlight -= flight.bytes();
            window.onAck(flight, now);
            quietTicks = 0;
        }
        if (!reading && lastSent < applied && window.hasRoom(inFlight)) {
            reading = true;
            var range = new LogStore.EntryRange(previous(), applied, window.room(inFlight));
            ports.log().accept(new LogWorker.Task.Read(route.transfer(), range));
        }
    }

    /**
     * Sends what was read, in chunks. A read fills the window, since it waits for the WAL's syncs.
     */
    void send(List<RaftEntry> entries) {
        reading = false;
        int from = 0;
        long bytes = 0;
        for (int to = 1; to <= entries.size(); to++) {
            bytes += entries.get(to - 1).size();
            if (to == entries.size() || bytes + entries.get(to).size() > window.nextChunkBytes()) {
                append(entries.subList(from, to));
                lastSent += to - from;
                inFlight += bytes;
                unacked.addLast(new Sent(lastSent, new SendWindow.Flight(bytes, inFlight, now)));
                from = to;
                bytes = 0;
            }
        }
    }

    /** Slow appends are never resent. An empty one after them is refused if any was lost. */
    void tick() {
        now++;
        if (++quietTicks >= PROBE_HEARTBEATS * config.raft().heartbeatTicks()) {
            quietTicks = 0;
            append(List.of());
        }
    }

    private void append(List<RaftEntry> entries) {
        var append = new RaftMessage.AppendEntries(
                route.from(), route.to(), route.term(), previous(), entries, lastSent + entries.size());
        ports.transport().send(route.to(), append);
    }

    private LogPosition previous() {
        return new LogPosition(lastSent, route.term());
    }
}

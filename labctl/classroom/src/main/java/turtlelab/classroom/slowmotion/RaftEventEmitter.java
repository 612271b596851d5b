package turtlelab.classroom.slowmotion;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.classroom.event.LabEvent;
import turtlelab.common.labclock.RaftStatusReport;

/**
 * A converter of one node's Raft status reports into events, rate-limited to what the view needs.
 */
final class RaftEventEmitter {

    private final String node;
    private final Map<String, String> names;
    private final Consumer<LabEvent> listener;
    private final StageEventEmitter stage;
    private final Throttle roles = new Throttle(250);
    private final Throttle timers = new Throttle(250);
    private final Throttle slowTimers = new Throttle(100);
    private final Throttle logs = new Throttle(100);
    private final Throttle busyLogs = new Throttle(1000);
    private final Throttle fullLogs = new Throttle(1000);
    private final NavigableMap<Long, LabEvent.Entry> tail = new TreeMap<>();
    private LabEvent.@Nullable Role role;
    private List<Long> indexes = List.of();
    private List<LabEvent.PeerIndexes> peers = List.of();
    private boolean wantsLog;

    /** The log grows too fast to follow visually, so the node is polled less often. */
    private boolean busy;

    /** A timer that is due at most once per period. */
    private static final class Throttle {
        private final long period;
        private @Nullable Long last;

        Throttle(long millis) {
            period = Duration.ofMillis(millis).toNanos();
        }

        boolean tryAcquire(long now) {
            boolean due = last == null || now - last >= period;
            if (due) {
                last = now;
            }
            return due;
        }
    }

    /**
     * Creates an emitter.
     *
     * @param names node names by ID; shared with the other nodes' emitters
     */
    RaftEventEmitter(String node, Map<String, String> names, Consumer<LabEvent> listener) {
        this.node = node;
        this.names = names;
        this.listener = listener;
        stage = new StageEventEmitter(node, listener);
    }

    /**
     * The next request. Log entries are expensive, so they are requested only as often as they are
     * emitted.
     */
    String nextRequest(long now) {
        wantsLog = (busy ? busyLogs : logs).tryAcquire(now);
        long term = tail.isEmpty() ? 0 : tail.lastEntry().getValue().term();
        return wantsLog ? RaftStatusReport.request(lastIndex(), term) : RaftStatusReport.REQUEST;
    }

    /** The delay before the next request. */
    Duration pause() {
        return Duration.ofMillis(busy ? 150 : 50);
    }

    private long lastIndex() {
        return tail.isEmpty() ? 0 : tail.lastKey();
    }

    /**
     * Emits the changes, and periodically the full state for a view that lost track of the node.
     *
     * @param report the response to the last {@link #nextRequest}
     * @param now in nanoseconds
     */
    void emit(RaftStatusReport report, long now, boolean slowed) {
        names.put(report.standing().self(), node);
        var seen = role(report);
        if (roles.tryAcquire(now) || !seen.equals(role)) {
            role = seen;
            listener.accept(seen);
        }
        boolean hasTimer = seen.role() != LabEvent.RaftRole.LEADER && seen.role() != LabEvent.RaftRole.LEARNER;
        if (hasTimer && (slowed ? slowTimers : timers).tryAcquire(now)) {
            var timing = report.timing();
            listener.accept(new LabEvent.Patience(node, millis(timing.left()), millis(timing.length())));
        }
        if (wantsLog) {
            boolean whole = fullLogs.tryAcquire(now);
            emitLog(report.log(), whole);
            emitProgress(report, whole);
        }
        stage.emit(report, slowed);
    }

    private void emitProgress(RaftStatusReport report, boolean evenIfUnchanged) {
        var now = report.peers().stream()
                .map(it -> new LabEvent.PeerIndexes(name(it.id(), report).orElseThrow(), it.next(), it.match()))
                .sorted(Comparator.comparing(LabEvent.PeerIndexes::name))
                .toList();
        if (!now.isEmpty() && (evenIfUnchanged || !now.equals(peers))) {
            listener.accept(new LabEvent.Progress(node, now));
        }
        peers = now;
    }

    private LabEvent.Role role(RaftStatusReport report) {
        var state = report.standing();
        return new LabEvent.Role(
                node,
                LabEvent.RaftRole.valueOf(state.office().name()),
                state.term(),
                name(state.leader(), report),
                name(state.vote(), report));
    }

    private Optional<String> name(String id, RaftStatusReport report) {
        return Optional.of(id)
                .filter(it -> !it.isEmpty())
                .map(it -> names.getOrDefault(it, report.names().getOrDefault(it, it)));
    }

    private void emitLog(RaftStatusReport.LogTail log, boolean whole) {
        var fresh = log.entries().stream()
                .map(it -> new LabEvent.Entry(
                        it.index(),
                        it.term(),
                        it.kind(),
                        it.key(),
                        Optional.of(it.value()).filter(value -> !value.isEmpty())))
                .toList();
        busy = !tail.isEmpty() && fresh.size() >= RaftStatusReport.BURST_ENTRIES;
        updateTail(fresh, log.last());
        var now = List.of(log.last(), log.commit(), log.applied());
        if (whole || !fresh.isEmpty() || !now.equals(indexes)) {
            indexes = now;
            var entries = whole ? List.copyOf(tail.values()) : fresh;
            listener.accept(new LabEvent.Log(node, Optional.of(log.last()), log.commit(), log.applied(), entries));
        }
    }

    /**
     * If the new entries do not continue the tail, it may have been replaced, also by a snapshot.
     */
    private void updateTail(List<LabEvent.Entry> fresh, long last) {
        long first = fresh.isEmpty() ? last + 1 : fresh.getFirst().index();
        if (first != lastIndex() + 1) {
            tail.clear();
        }
        fresh.forEach(entry -> tail.put(entry.index(), entry));
        tail.headMap(last - RaftStatusReport.MAX_ENTRIES, true).clear();
    }

    private static long millis(long nanos) {
        return Duration.ofNanos(Math.max(0, nanos)).toMillis();
    }
}

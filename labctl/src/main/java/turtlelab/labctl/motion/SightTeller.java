package turtlelab.labctl.motion;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.classroom.event.Event;
import turtlelab.join.motion.Sight;

/**
 * A converter of one node's Raft status reports into events, rate-limited to what the view needs.
 */
final class SightTeller {

    private final String node;
    private final Map<String, String> names;
    private final Consumer<Event> listener;
    private final Rhythm roles = new Rhythm(250);
    private final Rhythm patience = new Rhythm(250);
    private final Rhythm slowPatience = new Rhythm(100);
    private final Rhythm logs = new Rhythm(100);
    private final Rhythm racingLogs = new Rhythm(1000);
    private final Rhythm wholeLogs = new Rhythm(1000);
    private final NavigableMap<Long, Event.Entry> tail = new TreeMap<>();
    private Event.@Nullable Role role;
    private List<Long> marks = List.of();
    private boolean wantsLog;

    /**
 * The log grows too fast to follow visually, so the node is polled less often.
 */
    private boolean races;

    /**
 * A timer that is due at most once per period.
 */
    private static final class Rhythm {
        private final long period;
        private @Nullable Long last;

        Rhythm(long millis) {
            period = Duration.ofMillis(millis).toNanos();
        }

        boolean strikes(long now) {
            boolean due = last == null || now - last >= period;
            if (due) {
                last = now;
            }
            return due;
        }
    }

    /**
 * Creates an emitter.
 * @param names node names by ID; shared with the other nodes' emitters
 */
    SightTeller(String node, Map<String, String> names, Consumer<Event> listener) {
        this.node = node;
        this.names = names;
        this.listener = listener;
    }

    /**
 * The next request. Log entries are expensive, so they are requested only as often as they are emitted.
 */
    String question(long now) {
        wantsLog = (races ? racingLogs : logs).strikes(now);
        long term = tail.isEmpty() ? 0 : tail.lastEntry().getValue().term();
        return wantsLog ? Sight.question(lastIndex(), term) : Sight.QUESTION;
    }

    /**
 * The delay before the next request.
 */
    Duration pause() {
        return Duration.ofMillis(races ? 150 : 50);
    }

    private long lastIndex() {
        return tail.isEmpty() ? 0 : tail.lastKey();
    }

    /**
 * Emits the changes, and periodically the full state for a view that lost track of the node.
 * @param sight the response to the last {@link #question}
 * @param now in nanoseconds
 */
    void tell(Sight sight, long now, boolean slowed) {
        names.put(sight.standing().self(), node);
        var seen = role(sight);
        if (roles.strikes(now) || !seen.equals(role)) {
            role = seen;
            listener.accept(seen);
        }
        boolean waits = seen.role() != Event.Office.LEADER && seen.role() != Event.Office.LEARNER;
        if (waits && (slowed ? slowPatience : patience).strikes(now)) {
            var timing = sight.timing();
            listener.accept(
                    new Event.Patience(node, millis(timing.left()), millis(timing.length())));
        }
        if (wantsLog) {
            tellLog(sight.log(), wholeLogs.strikes(now));
        }
    }

    private Event.Role role(Sight sight) {
        var standing = sight.standing();
        return new Event.Role(
                node,
                Event.Office.valueOf(standing.office().name()),
                standing.term(),
                name(standing.leader(), sight),
                name(standing.vote(), sight));
    }

    private Optional<String> name(String id, Sight sight) {
        return Optional.of(id)
                .filter(it -> !it.isEmpty())
                .map(it -> names.getOrDefault(it, sight.names().getOrDefault(it, it)));
    }

    private void tellLog(Sight.Tail log, boolean whole) {
        var fresh =
                log.entries().stream()
                        .map(it -> new Event.Entry(it.index(), it.term(), it.kind(), it.key()))
                        .toList();
        races = !tail.isEmpty() && fresh.size() >= Sight.RACE;
        keep(fresh, log.last());
        var now = List.of(log.last(), log.commit(), log.applied());
        if (whole || !fresh.isEmpty() || !now.equals(marks)) {
            marks = now;
            var entries = whole ? List.copyOf(tail.values()) : fresh;
            listener.accept(
                    new Event.Log(
                            node, Optional.of(log.last()), log.commit(), log.applied(), entries));
        }
    }

    /**
 * If the new entries do not continue the tail, it may have been replaced, also by a snapshot.
 */
    private void keep(List<Event.Entry> fresh, long last) {
        long first = fresh.isEmpty() ? last + 1 : fresh.getFirst().index();
        if (first != lastIndex() + 1) {
            tail.clear();
        }
        fresh.forEach(entry -> tail.put(entry.index(), entry));
        tail.headMap(last - Sight.ENTRIES, true).clear();
    }

    private static long millis(long nanos) {
        return Duration.ofNanos(Math.max(0, nanos)).toMillis();
    }
}

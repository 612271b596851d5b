package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BinaryOperator;
import turtlelab.common.client.AllKeysWatch;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * The traffic and leases of a scenario's processes, and the changes of keys. Each process's routine events have a bound
 * of their own, so that they do not displace a failure. Thread-safe.
 */
public final class ClientHistory {
    private static final int MAX_ENTRIES = 10_000;
    private static final int MAX_KEY_CHARACTERS = 256;

    private final Map<Series, Deque<ClientCall>> calls = new LinkedHashMap<>();
    private final Map<String, Map<Kind, Long>> counts = new HashMap<>();
    private final Map<String, Duration> discardedUntil = new HashMap<>();
    private final Deque<KeyChange> changes = new ArrayDeque<>();
    private final SequencedMap<String, Long> keyLeases = new LinkedHashMap<>();
    private final SequencedMap<Long, LeaseRecord> leases = new LinkedHashMap<>();
    private boolean isEncrypted;
    private boolean hasGaps;
    private Optional<Duration> changesMissingUntil = Optional.empty();

    private record Series(String process, boolean isRoutine) {}

    public synchronized void add(ClientCall call) {
        var series = calls.computeIfAbsent(new Series(call.process(), call.isRoutine()), _ -> new ArrayDeque<>());
        series.add(call);
        if (series.size() > MAX_ENTRIES) {
            discardedUntil.merge(call.process(), series.removeFirst().at(), BinaryOperator.maxBy(Duration::compareTo));
        }
        counts.computeIfAbsent(call.process(), _ -> new EnumMap<>(Kind.class))
                .merge(call.event().kind(), 1L, Long::sum);
        long lease = call.event().lease().id();
        if (call.is(Kind.LEASE_NOT_FOUND)) {
            markGone(lease, call.at());
        } else if (call.is(Kind.LEASE_GRANTED) || (call.is(Kind.LEASE_RENEWED) && !isGone(lease))) {
            putBounded(leases, lease, new LeaseRecord(call, List.of(), Optional.empty()));
        } else if (call.is(Kind.LEASE_REVOKED)) {
            leases.remove(lease);
        }
    }

    /** A cut can hold the response to a keepalive back until after the lease's end. */
    private boolean isGone(long lease) {
        var known = leases.get(lease);
        return known != null && known.goneAt().isPresent();
    }

    public synchronized void add(Duration at, AllKeysWatch.Change seen) {
        var key = seen.key().substring(0, Math.min(seen.key().length(), MAX_KEY_CHARACTERS));
        long former = Objects.requireNonNullElse(keyLeases.remove(key), 0L);
        boolean isDeleted = seen.value().isEmpty();
        var change = new KeyChange(
                at,
                seen.revision(),
                key,
                seen.value().map(TrafficEvent::quoteValue),
                isDeleted ? former : seen.lease());
        changes.add(change);
        if (changes.size() > MAX_ENTRIES) {
            markMissingChanges(changes.removeFirst().at());
        }
        if (isDeleted) {
            leases.computeIfPresent(former, (_, it) -> it.withDeletion(change));
        } else if (seen.leased()) {
            putBounded(keyLeases, key, seen.lease());
        }
    }

    private static <K, V> void putBounded(SequencedMap<K, V> map, K key, V value) {
        map.putLast(key, value);
        if (map.size() > MAX_ENTRIES) {
            map.pollFirstEntry();
        }
    }

    /** The leases that have not been renewed for about their TTL, and are not yet known to be gone. */
    public synchronized List<Long> overdueLeases(Duration now) {
        return leases.values().stream()
                .filter(it -> it.goneAt().isEmpty() && it.mayHaveExpiredAt(now))
                .map(LeaseRecord::id)
                .toList();
    }

    public synchronized void markGone(long lease, Duration at) {
        leases.computeIfPresent(lease, (_, it) -> it.foundGone(at));
    }

    /** Notes that TLS hides the requests. */
    public synchronized void markEncrypted() {
        isEncrypted = true;
    }

    /** Notes that events were lost before they could be added, and returns whether that is new. */
    public synchronized boolean markGap() {
        boolean isFirst = !hasGaps;
        hasGaps = true;
        return isFirst;
    }

    /** Notes that changes of keys up to this time are not in the record. */
    public synchronized void markMissingChanges(Duration until) {
        changesMissingUntil = Optional.of(Collections.max(List.of(until, changesMissingUntil.orElse(until))));
    }

    synchronized boolean hasAllChangesSince(Duration time) {
        return changesMissingUntil.filter(it -> it.compareTo(time) >= 0).isEmpty();
    }

    synchronized boolean isEncrypted() {
        return isEncrypted;
    }

    /** Whether all traffic of this process was decoded and counted. */
    synchronized boolean hasSeenAll(String process) {
        return !hasGaps && count(process, Kind.UNDECODED) == 0;
    }

    /** Whether all its calls since this time are kept, so that the absence of one means something. */
    synchronized boolean isCompleteSince(String process, Duration time) {
        return !isEncrypted
                && hasSeenAll(process)
                && (!discardedUntil.containsKey(process)
                        || discardedUntil.get(process).compareTo(time) < 0);
    }

    synchronized long count(String process, Kind kind) {
        return counts.getOrDefault(process, Map.of()).getOrDefault(kind, 0L);
    }

    public synchronized List<ClientCall> callsOf(String process) {
        return calls.entrySet().stream()
                .filter(it -> it.getKey().process().equals(process))
                .flatMap(it -> it.getValue().stream())
                .sorted(Comparator.comparing(ClientCall::at))
                .toList();
    }

    public synchronized List<KeyChange> changes() {
        return List.copyOf(changes);
    }

    synchronized List<LeaseRecord> endedLeasesOf(String process) {
        return leases.values().stream()
                .filter(it -> it.goneAt().isPresent() && it.renewal().process().equals(process))
                .toList();
    }

    /** All that is kept, in no order, with a note where calls are missing. */
    synchronized List<TimelineEvent> lines() {
        var lines = new ArrayList<TimelineEvent>();
        calls.values().forEach(series -> series.forEach(it -> lines.add(it.line())));
        changes.forEach(it -> lines.add(it.line()));
        discardedUntil.forEach((process, at) -> lines.add(
                new TimelineEvent(-1, at, at, TimelineEvent.Kind.NOTE, process, "earlier requests were discarded")));
        return lines;
    }
}

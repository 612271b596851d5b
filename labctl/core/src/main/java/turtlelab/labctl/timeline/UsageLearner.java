package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import turtlelab.labctl.fault.traffic.KeyRange;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.fault.traffic.TrafficEvent.Flag;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * A reader of the ways in which the latest run of a process has used etcd. It is a function of the timeline up to its
 * creation.
 */
public final class UsageLearner {
    /** A process that has been quiet for some seconds may renew a lease of up to so many times that TTL later. */
    private static final int AWAITED_TTL_FACTOR = 5;

    private static final Duration MAX_PREPARATION = Duration.ofSeconds(2);

    /** etcd's proxy opens a watch beyond this, only to learn when the leader is lost. */
    private static final long UNREACHABLE_REVISION = Long.MAX_VALUE / 2;

    private final ProcessTraffic traffic;
    private final Duration now;
    private final Map<Group, List<ClientCall>> groups = new LinkedHashMap<>();

    /** The calls that count as the same use. */
    private record Group(EtcdUse.Kind kind, String prefix, String detail) {}

    public UsageLearner(Timeline timeline, String process) {
        now = timeline.now();
        traffic = ProcessTraffic.of(timeline, process, now, now);
        for (var call : traffic.calls()) {
            findGroups(call)
                    .forEach(it ->
                            groups.computeIfAbsent(it, _ -> new ArrayList<>()).add(call));
        }
    }

    private static Set<Group> findGroups(ClientCall call) {
        var event = call.event();
        if (event.has(Flag.V2)) {
            return Set.of(new Group(EtcdUse.Kind.V2, "", ""));
        }
        if (call.is(Kind.WATCH_CREATED) && event.revisions().first() > UNREACHABLE_REVISION) {
            return Set.of();
        }
        if (call.is(Kind.LOGIN)) {
            return Set.of(new Group(EtcdUse.Kind.LOGIN, "", ""));
        }
        var kind = switch (event.kind()) {
            case WATCH_CREATED -> event.has(Flag.NO_PUTS) ? EtcdUse.Kind.DELETION_WATCH : EtcdUse.Kind.WATCH;
            case WRITE -> event.has(Flag.NO_EFFECT) ? null : EtcdUse.Kind.WRITE;
            case READ -> event.has(Flag.COUNT_ONLY) ? null : EtcdUse.Kind.READ;
            case SERIALIZABLE_READ -> event.has(Flag.COUNT_ONLY) ? null : EtcdUse.Kind.SERIALIZABLE_READ;
            default -> null;
        };
        var found = new LinkedHashSet<Group>();
        if (kind != null) {
            var detail = call.is(Kind.WRITE) ? event.write().form().name().toLowerCase(Locale.ROOT) : "";
            findKeys(call).forEach(it -> found.add(new Group(kind, KeyPrefixes.findStable(it), detail)));
        }
        return found;
    }

    /** A range beside the keys of a transaction is nearly always one that it reads. */
    private static List<KeyRange> findKeys(ClientCall call) {
        var single = call.event().keys().stream().filter(KeyRange::coversOneKey).toList();
        return call.is(Kind.WRITE) && !single.isEmpty() ? single : call.event().keys();
    }

    /** Whether a member has answered any request of it. */
    public boolean hasBeenAnswered() {
        return traffic.calls().stream().anyMatch(it -> !it.is(Kind.CONNECTION, Kind.CONNECTION_LOST));
    }

    /** Whether it does more than a command that prepares a few keys. */
    public boolean hasBegunWork() {
        return !findLeasedKeys(traffic, now).isEmpty()
                || !traffic.watchedRanges().isEmpty()
                || groups.values().stream()
                        .anyMatch(it -> it.getLast().isAfter(it.getFirst().at().plus(MAX_PREPARATION)));
    }

    /** Whether it has begun no new use for this long, and no short lease still waits for its first renewal. */
    public boolean hasSettled(Duration quiet) {
        if (groups.values().stream().anyMatch(it -> findLastNews(it, quiet).isAfter(now.minus(quiet)))) {
            return false;
        }
        var kept = findKeptKeys(traffic, now);
        return findLeasedKeys(traffic, now).entrySet().stream()
                .filter(it ->
                        !kept.containsKey(it.getKey()) && it.getValue().ttl() <= quiet.toSeconds() * AWAITED_TTL_FACTOR)
                .allMatch(it -> isOlder(
                        KeyPrefixes.findStable(KeyRange.ofKey(it.getKey())),
                        it.getValue().ttl()));
    }

    /** The calls that follow the first one closely may be a start-up, and a second one may begin a repetition. */
    private static ClientCall findLastNews(List<ClientCall> calls, Duration quiet) {
        var endOfStart = calls.getFirst().at().plus(quiet);
        long early = calls.stream().filter(it -> !it.isAfter(endOfStart)).count();
        return calls.get((int) Math.min(calls.size(), Math.max(2, early)) - 1);
    }

    /** Whether keys with this prefix have had leases for so long that one would have been renewed. */
    private boolean isOlder(String prefix, long ttl) {
        return findChangesUntil(traffic, now.minusSeconds(ttl)).stream()
                .anyMatch(it -> it.lease() != 0 && it.key().startsWith(prefix));
    }

    /** The longest time in which it did nothing new, although it had more to come. */
    public Duration findLongestPause() {
        var seen = new HashSet<List<Object>>();
        var longest = Duration.ZERO;
        var latest = Optional.<Duration>empty();
        for (var call : traffic.calls()) {
            if (!findGroups(call).isEmpty()
                    && seen.add(List.of(call.event().kind(), call.event().keys()))) {
                longest = Collections.max(List.of(longest, call.at().minus(latest.orElse(call.at()))));
                latest = Optional.of(call.at());
            }
        }
        return longest;
    }

    /** Its uses. A request is ongoing if it has recurred for longer than this period, and within the last one. */
    public List<EtcdUse> findUses(Duration recent) {
        var uses = new ArrayList<EtcdUse>();
        groups.forEach((group, calls) -> {
            var keys = calls.stream()
                    .flatMap(it -> findKeys(it).stream())
                    .filter(it -> it.overlaps(group.prefix()))
                    .distinct()
                    .toList();
            uses.add(new EtcdUse(group.kind(), group.prefix(), keys, group.detail(), isOngoing(group, calls, recent)));
        });
        var kept = findKeptKeys(traffic, now);
        findLeasedKeys(traffic, now).forEach((key, lease) -> {
            var range = KeyRange.ofKey(key);
            uses.add(new EtcdUse(
                    EtcdUse.Kind.LEASED_KEY,
                    KeyPrefixes.findStable(range),
                    List.of(range),
                    "TTL %d s".formatted(lease.ttl()),
                    kept.containsKey(key)));
        });
        uses.sort(Comparator.comparing(EtcdUse::kind).thenComparing(EtcdUse::prefix));
        return uses;
    }

    private boolean isOngoing(Group group, List<ClientCall> calls, Duration recent) {
        boolean isRepeated = calls.getLast().isAfter(calls.getFirst().at().plus(recent))
                && calls.getLast().isAfter(now.minus(recent));
        return switch (group.kind()) {
            case WATCH, DELETION_WATCH -> isRepeated || hasOpenWatch(calls);
            case LOGIN, V2 -> true;
            case LEASED_KEY, WRITE, READ, SERIALIZABLE_READ -> isRepeated;
        };
    }

    private boolean hasOpenWatch(List<ClientCall> creations) {
        return traffic.watchedRanges().stream()
                .anyMatch(
                        it -> creations.contains(it.first()) && !it.nodesAt(now).isEmpty());
    }

    /** The keys that were on a lease of the process at this time. */
    private static Map<String, TrafficEvent.Lease> findLeasedKeys(ProcessTraffic traffic, Duration time) {
        var leases = new HashMap<Long, TrafficEvent.Lease>();
        traffic.callsAfter(Duration.ZERO, Kind.LEASE_GRANTED, Kind.LEASE_RENEWED)
                .forEach(it ->
                        leases.putIfAbsent(it.event().lease().id(), it.event().lease()));
        var keys = new LinkedHashMap<String, TrafficEvent.Lease>();
        for (var change : findChangesUntil(traffic, time)) {
            keys.remove(change.key());
            if (change.value().isPresent() && leases.containsKey(change.lease())) {
                keys.put(change.key(), leases.get(change.lease()));
            }
        }
        return keys;
    }

    /**
     * Those of them that the process kept alive, by renewing their lease or by moving them to a new one. A key that it
     * has also deleted, as the holder of a lock does, is not meant to stay.
     */
    static Map<String, TrafficEvent.Lease> findKeptKeys(ProcessTraffic traffic, Duration time) {
        var renewed = traffic.callsAfter(Duration.ZERO, Kind.LEASE_RENEWED)
                .map(it -> it.event().lease().id())
                .collect(Collectors.toSet());
        var changes = findChangesUntil(traffic, time).stream().collect(Collectors.groupingBy(KeyChange::key));
        var keys = findLeasedKeys(traffic, time);
        keys.entrySet().removeIf(it -> {
            var ofKey = changes.getOrDefault(it.getKey(), List.of());
            boolean wasMoved = ofKey.stream()
                    .anyMatch(change -> change.lease() != 0
                            && change.lease() != it.getValue().id());
            boolean wasDeleted = ofKey.stream()
                    .anyMatch(change -> change.value().isEmpty()
                            && change.lease() == it.getValue().id());
            return wasDeleted || !(wasMoved || renewed.contains(it.getValue().id()));
        });
        return keys;
    }

    private static List<KeyChange> findChangesUntil(ProcessTraffic traffic, Duration time) {
        return traffic.changes().stream()
                .filter(it -> it.at().compareTo(time) <= 0)
                .toList();
    }
}

package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import turtlelab.labctl.fault.traffic.TrafficEvent.Flag;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * What the timeline has about one run of a process, as a value.
 *
 * @param calls its calls in their order
 * @param changes the changes of all keys that were seen up to the time that is judged
 */
record ProcessTraffic(String process, ProcessRun run, List<ClientCall> calls, List<KeyChange> changes) {
    /** A follower is always a little behind, which explains no failure. */
    private static final Duration MIN_STALENESS = Duration.ofSeconds(1);

    private static final int MAX_EXAMINED_READS = 500;

    /** A serializable read, and a change that it should have shown. */
    record StaleRead(ClientCall read, KeyChange unseen) {
        String describe() {
            return "revision %d, after %s had changed at %d"
                    .formatted(read.event().revisions().last(), unseen.key(), unseen.revision());
        }
    }

    /** The run that was the latest at one time, with the changes up to another. */
    static ProcessTraffic of(Timeline timeline, String process, Duration during, Duration until) {
        var run = timeline.runOf(process, during);
        var history = timeline.clients();
        return new ProcessTraffic(
                process,
                run,
                history.callsOf(process).stream()
                        .filter(it -> run.includes(it.at()))
                        .toList(),
                history.changes().stream()
                        .filter(it -> it.at().compareTo(until) <= 0)
                        .toList());
    }

    Stream<ClientCall> callsAfter(Duration time) {
        return calls.stream().filter(it -> it.isAfter(time));
    }

    Stream<ClientCall> callsAfter(Duration time, Kind first, Kind... more) {
        return callsAfter(time).filter(it -> it.is(first) || it.is(more));
    }

    /** Its v3 watches, grouped by their keys and filters. */
    List<WatchedRange> watchedRanges() {
        var byRange = new LinkedHashMap<List<Object>, List<ClientCall>>();
        for (var call : calls) {
            var event = call.event();
            if (call.is(Kind.WATCH_CREATED, Kind.WATCH_CLOSED, Kind.WATCH_BROKEN, Kind.WATCH_COMPACTED)
                    && !event.has(Flag.V2)) {
                byRange.computeIfAbsent(List.of(event.keys(), event.flags()), _ -> new ArrayList<>())
                        .add(call);
            }
        }
        return byRange.values().stream()
                .filter(it -> it.stream().anyMatch(call -> call.is(Kind.WATCH_CREATED)))
                .map(WatchedRange::new)
                .toList();
    }

    /** The latest of these reads that lacks a change from well before it. */
    Optional<StaleRead> findStaleRead(Predicate<ClientCall> isExamined) {
        var reads = calls.reversed().stream()
                .filter(it -> it.is(Kind.SERIALIZABLE_READ) && isExamined.test(it))
                .limit(MAX_EXAMINED_READS)
                .toList();
        for (var read : reads) {
            for (var change : changes) {
                if (change.revision() > read.event().revisions().last()
                        && read.isAfter(change.at().plus(MIN_STALENESS))
                        && change.isCoveredBy(read.event())) {
                    return Optional.of(new StaleRead(read, change));
                }
            }
        }
        return Optional.empty();
    }
}

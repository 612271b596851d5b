package turtlelab.labctl.timeline;

import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import turtlelab.common.base.Clock;

/**
 * The record of one scenario on one monotonic clock. Each process has a bound of its own, so that one that prints
 * much does not displace the others. Thread-safe.
 */
public final class Timeline {
    private static final int MAX_FAULTS = 50_000;

    private final Clock clock;
    private final long startNanos;
    private final LocalTime startTime = LocalTime.now(ZoneId.systemDefault());
    private final ClientHistory clients = new ClientHistory();
    private final EventLog general = new EventLog();
    private final Map<String, EventLog> processes = new LinkedHashMap<>();

    /** Kept apart from the output, which could displace them. */
    private final Deque<TimelineEvent> startsAndExits = new ArrayDeque<>();

    private final Set<String> nodes = new LinkedHashSet<>();
    private final NavigableMap<Integer, FaultSpan> faults = new TreeMap<>();
    private final Map<Integer, OutageSpan.Target> outages = new HashMap<>();
    private final Map<String, ProcessState> states = new HashMap<>();
    private Optional<Violation> violation = Optional.empty();
    private long eventCount;
    private int faultCount;

    /** A period in which an invariant did not hold for these lanes. */
    public record Violation(Duration from, Duration to, List<String> lanes, String text) {}

    public Timeline(Clock clock) {
        this.clock = clock;
        this.startNanos = clock.nanos();
    }

    /** The time since the scenario's start. */
    public Duration now() {
        return clock.since(startNanos);
    }

    /** The processes' side of the scenario. */
    public ClientHistory clients() {
        return clients;
    }

    /** The time of day, as in the nodes' logs. */
    LocalTime timeOfDay(Duration at) {
        return startTime.plus(at);
    }

    /** Adds a note about the scenario as a whole. */
    public void add(String note) {
        add(TimelineEvent.Kind.NOTE, "", note);
    }

    /** Adds an event that is not about a background process. */
    public synchronized void add(TimelineEvent.Kind kind, String lane, String text) {
        var now = now();
        general.add(new TimelineEvent(eventCount++, now, now, kind, lane, text));
    }

    /** Adds an event of a process, which happened between the given time and now. */
    public synchronized void addOfProcess(String process, TimelineEvent.Kind kind, Duration earliest, String text) {
        var event = new TimelineEvent(eventCount++, earliest, now(), kind, process, text);
        logOf(process).add(event);
        if (kind == TimelineEvent.Kind.STARTED || kind == TimelineEvent.Kind.EXITED) {
            startsAndExits.add(event);
            if (startsAndExits.size() > MAX_FAULTS) {
                startsAndExits.removeFirst();
            }
        }
    }

    /** The run of this process that was its latest at this time. Without a recorded start, it began with the record. */
    synchronized ProcessRun runOf(String process, Duration time) {
        var run = new ProcessRun(Duration.ZERO, Optional.empty());
        for (var event : startsAndExits) {
            if (!event.lane().equals(process)) {
                continue;
            }
            if (event.kind() == TimelineEvent.Kind.STARTED && event.at().compareTo(time) <= 0) {
                run = new ProcessRun(event.at(), Optional.empty());
            } else if (run.end().isEmpty()) {
                run = new ProcessRun(run.start(), Optional.of(event.at()));
            }
        }
        return run;
    }

    /** Replaces the process's last event, an unfinished line of output, by a longer form of that line. */
    public synchronized void extendLine(String process, String text) {
        var now = now();
        var earliest = logOf(process).removeLast(now).earliest();
        logOf(process).add(new TimelineEvent(eventCount++, earliest, now, TimelineEvent.Kind.OUTPUT, process, text));
    }

    /** The number of characters that all runs of this process had printed at this recent time. */
    public synchronized long outputSizeAt(String process, Duration time) {
        return logOf(process).outputSizeAt(time);
    }

    /** The kept output of this process after this number of characters. */
    public synchronized String outputFrom(String process, long offset) {
        return logOf(process).outputFrom(offset);
    }

    /** The limits of the output that is kept of each process, as a phrase. */
    public static String describeOutputLimits() {
        return String.format(Locale.ROOT, "%,d lines, %d MiB", EventLog.MAX_EVENTS, EventLog.MAX_CHARACTERS >> 20);
    }

    /** Whether all output of this process after this number of characters is kept. */
    public synchronized boolean hasOutputFrom(String process, long offset) {
        return logOf(process).hasOutputFrom(offset);
    }

    /** Notes that output of this process has just been left out. */
    public synchronized void markDiscarded(String process) {
        logOf(process).markDiscarded(now());
    }

    private EventLog logOf(String process) {
        return processes.computeIfAbsent(process, _ -> new EventLog());
    }

    /** Adds a client whose starts and output are not recorded. */
    public synchronized void addProcess(String process) {
        var _ = logOf(process);
    }

    public synchronized void addNode(String node) {
        nodes.add(node);
    }

    /** Adds a fault, and returns its number. */
    public synchronized int addFault(FaultSpan fault) {
        faults.put(++faultCount, fault);
        if (faults.size() > MAX_FAULTS) {
            outages.remove(Objects.requireNonNull(faults.pollFirstEntry()).getKey());
        }
        return faultCount;
    }

    /** Notes that the fault with this number is a client outage. */
    public synchronized void markOutage(int number, OutageSpan.Target target) {
        outages.put(number, target);
    }

    /** The client outages in their order. */
    public synchronized List<OutageSpan> outages() {
        var all = new ArrayList<OutageSpan>();
        faults.forEach((number, fault) ->
                Optional.ofNullable(outages.get(number)).ifPresent(it -> all.add(new OutageSpan(it, fault))));
        return all;
    }

    /** Ends a fault, unless it has ended. */
    public synchronized void endFault(int number, Duration at) {
        faults.computeIfPresent(number, (_, it) -> it.to().isEmpty() ? it.endingAt(at) : it);
    }

    /** Replaces the form that a fault has in a script. */
    public synchronized void setScript(int number, String script) {
        faults.computeIfPresent(
                number, (_, it) -> new FaultSpan(it.effect(), it.words(), script, it.lanes(), it.from(), it.to()));
    }

    public synchronized List<FaultSpan> faults() {
        return faults.values().stream()
                .sorted(Comparator.comparing(FaultSpan::from))
                .toList();
    }

    public synchronized boolean hasAllFaults() {
        return faults.size() == faultCount;
    }

    /** Fails if events of this process since that time were discarded. */
    public synchronized void requireComplete(String process, Duration since) {
        var until = logOf(process).discardedUntil();
        if (until.isPresent() && until.get().compareTo(since) >= 0) {
            throw new AssertionError(
                    ("the timeline has discarded output of the process %s up to %s, which this step needs:"
                                    + " make it print less, or filter its output with `grep --line-buffered`")
                            .formatted(process, TimelineText.seconds(until.get())));
        }
    }

    public synchronized List<TimelineEvent> eventsOf(String process) {
        return logOf(process).events();
    }

    /** All kept events in their order, with a note where some are missing. */
    public synchronized List<TimelineEvent> events() {
        var logs = new HashMap<>(processes);
        logs.put("", general);
        var all = new ArrayList<TimelineEvent>();
        logs.forEach((lane, log) -> {
            all.addAll(log.events());
            log.discardedUntil()
                    .ifPresent(it -> all.add(new TimelineEvent(
                            -1, it, it, TimelineEvent.Kind.NOTE, lane, "earlier lines were discarded")));
        });
        all.sort(Comparator.comparing(TimelineEvent::at).thenComparingLong(TimelineEvent::number));
        return all;
    }

    public synchronized List<String> processes() {
        return List.copyOf(processes.keySet());
    }

    public synchronized List<String> nodes() {
        return List.copyOf(nodes);
    }

    /** Makes the picture show when this process was in this state. */
    public synchronized void showState(String process, ProcessState state) {
        states.put(process, state);
    }

    public synchronized Optional<ProcessState> shownState(String process) {
        return Optional.ofNullable(states.get(process));
    }

    /** Records the scenario's first violation, and returns the failure to throw for it. */
    public synchronized AssertionError fail(Violation found, String details) {
        violation = violation.or(() -> Optional.of(found));
        return new AssertionError(found.text() + details);
    }

    public synchronized Optional<Violation> violation() {
        return violation;
    }
}

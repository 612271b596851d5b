package turtlelab.labctl.timeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.client.AllKeysWatch;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.labctl.fault.model.OutageKind;
import turtlelab.labctl.fault.outage.OutageOptions;
import turtlelab.labctl.fault.traffic.KeyRange;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.fault.traffic.TrafficEvent.Flag;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;
import turtlelab.labctl.fault.traffic.WriteDigest;

/**
 * A builder of timelines from events such as {@code 11 put config/a}, separated by semicolons. Each begins with its
 * second. The process is app, a range is a prefix if it ends with a slash, and revisions count from 2. Options follow:
 * {@code @turtle2}, {@code r3-5}, {@code lease7}, {@code =value}, {@code if3} for the comparison of a transaction,
 * and flags in capitals.
 */
final class TimelineScript {
    private static final Map<String, Kind> CALLS = Map.ofEntries(
            Map.entry("watch", Kind.WATCH_CREATED),
            Map.entry("events", Kind.WATCH_EVENTS),
            Map.entry("close", Kind.WATCH_CLOSED),
            Map.entry("broken", Kind.WATCH_BROKEN),
            Map.entry("compacted", Kind.WATCH_COMPACTED),
            Map.entry("read", Kind.READ),
            Map.entry("serializable", Kind.SERIALIZABLE_READ),
            Map.entry("write", Kind.WRITE),
            Map.entry("failed", Kind.FAILED),
            Map.entry("lost", Kind.RESPONSE_LOST),
            Map.entry("silenced", Kind.CONNECTION_SILENCED),
            Map.entry("connect", Kind.CONNECTION),
            Map.entry("undecoded", Kind.UNDECODED),
            Map.entry("grant", Kind.LEASE_GRANTED),
            Map.entry("renew", Kind.LEASE_RENEWED),
            Map.entry("gone", Kind.LEASE_NOT_FOUND),
            Map.entry("login", Kind.LOGIN),
            Map.entry("refused", Kind.TOKEN_REFUSED));

    private final RecordingClock clock = new RecordingClock();
    final Timeline timeline = new Timeline(clock);

    /** The keys that exist at the end. */
    final Map<String, RemoteKeySpace.Item> keys = new TreeMap<>();

    private long revision = 1;
    private int lastFault;

    TimelineScript(String script) {
        this(script, 100);
    }

    /** Takes the second at which the timeline is read. */
    TimelineScript(String script, int now) {
        timeline.addOfProcess("app", TimelineEvent.Kind.STARTED, Duration.ZERO, "started");
        for (var event : script.split(";", -1)) {
            var words = List.of(event.strip().split("\\s+", -1));
            advanceTo(Duration.ofSeconds(Long.parseLong(words.getFirst())));
            add(words.get(1), words.size() > 2 ? words.get(2) : "", words.subList(2, words.size()));
        }
        advanceTo(Duration.ofSeconds(now));
    }

    /** Events of one second keep their order. */
    private void advanceTo(Duration time) {
        clock.pause(Collections.max(List.of(time.minus(timeline.now()), Duration.ofMillis(1))));
    }

    private void add(String verb, String subject, List<String> options) {
        var history = timeline.clients();
        switch (verb) {
            case "put" -> change(subject, Optional.of(find(options, "=").orElse("v")), leaseIn(options));
            case "invent" -> change(subject, Optional.of(OutageOptions.INVENTED_VALUE), 0);
            case "delete" -> change(subject, Optional.empty(), 0);
            case "outage" -> addOutage(OutageKind.valueOf(subject), options.contains("optional"));
            case "fault" -> addFault(FaultSpan.Effect.OTHER, subject);
            case "kill" -> addFault(FaultSpan.Effect.PROCESS_END, "kill");
            case "heal" -> timeline.endFault(lastFault, timeline.now());
            case "start" -> timeline.addOfProcess("app", TimelineEvent.Kind.STARTED, timeline.now(), "started");
            case "exit" -> timeline.addOfProcess("app", TimelineEvent.Kind.EXITED, timeline.now(), "exited");
            case "print" -> timeline.addOfProcess("app", TimelineEvent.Kind.OUTPUT, timeline.now(), subject);
            case "tls" -> history.markEncrypted();
            case "unseen" -> history.markMissingChanges(timeline.now());
            default -> addCall(Objects.requireNonNull(CALLS.get(verb), verb), subject, options);
        }
    }

    private void change(String key, Optional<String> value, long lease) {
        timeline.clients().add(timeline.now(), new AllKeysWatch.Change(++revision, key, value, lease));
        keys.remove(key);
        value.map(it -> Base64.getEncoder().encodeToString(it.getBytes(UTF_8)))
                .ifPresent(it -> keys.put(key, new RemoteKeySpace.Item(key, it, revision, revision, 1, lease)));
    }

    private void addOutage(OutageKind kind, boolean isOptional) {
        addFault(FaultSpan.Effect.OTHER, kind.name());
        var member = kind == OutageKind.ISOLATE_MEMBER ? "turtle1" : "";
        timeline.markOutage(lastFault, new OutageSpan.Target(kind, "app", member, isOptional));
    }

    private void addFault(FaultSpan.Effect effect, String words) {
        lastFault =
                timeline.addFault(new FaultSpan(effect, words, "", List.of("app"), timeline.now(), Optional.empty()));
    }

    /** Without revisions, a watch begins now, and a read or events bring the client up to date. */
    private void addCall(Kind kind, String subject, List<String> options) {
        var range = new KeyRange(subject, subject.endsWith("/") ? subject.replaceFirst("/$", "0") : "");
        var given = find(options, "r(?=\\d)").map(it -> it.split("-", -1));
        long first = given.map(it -> Long.parseLong(it[0])).orElse(kind == Kind.WATCH_CREATED ? revision + 1 : 0);
        long last = given.map(it -> Long.parseLong(it[it.length - 1])).orElse(revision);
        var flags = Stream.of(Flag.values())
                .filter(it -> options.contains(it.name()))
                .collect(Collectors.toSet());
        var event = TrafficEvent.of(kind, kind + " " + subject, range)
                .withFlags(flags)
                .withLease(leaseIn(options), 5);
        var value = find(options, "=");
        if (value.isPresent()) {
            var comparison = find(options, "if");
            var form = comparison.isPresent() ? WriteDigest.Form.TRANSACTION : WriteDigest.Form.PUT;
            event = event.withWrite(new WriteDigest(
                    form, Objects.hash(subject, value, comparison), value.get().hashCode()));
        }
        event = switch (kind) {
            case WATCH_CREATED -> event.withRevisions(first, Long.MAX_VALUE);
            case WATCH_EVENTS -> event.withRevisions(first, last);
            case READ, SERIALIZABLE_READ -> event.withRevisions(0, last);
            default -> event;
        };
        timeline.clients()
                .add(new ClientCall(timeline.now(), "app", find(options, "@").orElse("turtle1"), event));
    }

    private static long leaseIn(List<String> options) {
        return find(options, "lease").map(Long::parseLong).orElse(0L);
    }

    private static Optional<String> find(List<String> options, String marker) {
        return options.stream()
                .filter(it -> it.matches(marker + ".*"))
                .map(it -> it.replaceFirst(marker, ""))
                .findFirst();
    }
}

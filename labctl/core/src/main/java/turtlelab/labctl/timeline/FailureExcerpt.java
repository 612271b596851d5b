package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** The lines of a timeline that are about the process or the key of a failed step. The findings come last. */
public final class FailureExcerpt {
    private static final int MAX_FINDINGS = 3;
    private static final int LAST_EVENTS = 8;
    private static final int LAST_OF_TRAFFIC = 3;

    private final Timeline timeline;
    private final Duration failedAt;
    private final List<String> processes;
    private final List<String> prefixes;

    /**
     * The arguments of a step.
     *
     * @param texts its strings, any of which may be a key or a prefix
     */
    public record Subject(List<String> processes, List<String> texts) {
        public static final Subject NONE = new Subject(List.of(), List.of());
    }

    public FailureExcerpt(Timeline timeline, Subject subject, Duration failedAt) {
        this.timeline = timeline;
        this.failedAt = failedAt;
        var named = timeline.violation().map(Timeline.Violation::lanes).orElse(subject.processes()).stream()
                .filter(timeline.processes()::contains)
                .toList();
        var changes = timeline.clients().changes();
        prefixes = subject.texts().stream()
                .filter(text -> changes.stream().anyMatch(it -> it.key().startsWith(text)))
                .limit(1)
                .toList();
        // The step may name a process that depends on the one with the outage, as the client of a proxy does.
        var affected = timeline.outages().stream().map(it -> it.target().process());
        processes = named.isEmpty()
                ? timeline.processes()
                : Stream.concat(named.stream(), affected).distinct().toList();
    }

    public String text() {
        return textSince(Duration.ZERO);
    }

    /** The excerpt without the findings from before this time. */
    public String textSince(Duration since) {
        var all = new TimelineText(timeline);
        if (timeline.processes().isEmpty()) {
            return all.excerpt(failedAt);
        }
        var until = timeline.violation().map(Timeline.Violation::to).orElse(failedAt);
        var findings = last(
                MAX_FINDINGS,
                TrafficAnalyzer.analyze(timeline, failedAt).stream()
                        .filter(it -> it.at().compareTo(since) >= 0 && it.at().compareTo(until) <= 0 && concerns(it)));
        var lines = new ArrayList<String>();
        if (timeline.violation().isPresent()) {
            lines.add(all.excerpt(failedAt));
        } else {
            select(all, findings).forEach(it -> lines.add(" " + TimelineText.shorten(TimelineText.line(it))));
        }
        findings.forEach(it -> lines.add(">" + TimelineText.line(it.line())));
        if (timeline.clients().isEncrypted()) {
            lines.add(TimelineText.TLS_NOTE);
        }
        return String.join("\n", lines);
    }

    private boolean concerns(TrafficFinding finding) {
        if (prefixes.isEmpty() || !processes.contains(finding.process())) {
            return processes.contains(finding.process());
        }
        return finding.keys().isEmpty()
                ? timeline.clients().callsOf(finding.process()).stream().anyMatch(this::concerns)
                : finding.keys().stream().anyMatch(this::isNamed);
    }

    private boolean concerns(ClientCall call) {
        return prefixes.isEmpty()
                || call.event().keys().stream().anyMatch(it -> prefixes.stream().anyMatch(it::overlaps));
    }

    private boolean isNamed(String key) {
        return prefixes.stream().anyMatch(key::startsWith);
    }

    /** Where there is a finding, the faults that came later are left out, since they would pass for the cause. */
    private List<TimelineEvent> select(TimelineText all, List<TrafficFinding> findings) {
        var lines = new LinkedHashSet<TimelineEvent>();
        var history = timeline.clients();
        var changes = last(
                LAST_OF_TRAFFIC,
                history.changes().stream()
                        .filter(it -> isNamed(it.key()) || (history.isEncrypted() && prefixes.isEmpty()))
                        .map(KeyChange::line));
        var moments = new ArrayList<>(List.of(failedAt));
        changes.forEach(it -> moments.add(it.at()));
        findings.forEach(it -> moments.add(it.at()));
        for (var fault : timeline.faults()) {
            if (moments.stream().anyMatch(it -> fault.overlaps(it, it))) {
                lines.addAll(TimelineText.linesOf(fault));
            }
        }
        lines.addAll(changes);
        findings.forEach(it -> lines.addAll(it.evidence()));
        var others = timeline.processes().stream()
                .filter(it -> !processes.contains(it))
                .toList();
        var events = all.events().stream()
                .filter(it -> it.at().compareTo(failedAt) <= 0 && !others.contains(it.lane()))
                .toList();
        lines.addAll(last(1, events.stream().filter(it -> it.kind() == TimelineEvent.Kind.STEP)));
        var output = events.stream()
                .filter(it -> it.kind() == TimelineEvent.Kind.OUTPUT || it.kind() == TimelineEvent.Kind.EXITED);
        lines.addAll(findings.isEmpty() ? last(LAST_EVENTS, events.stream()) : last(LAST_OF_TRAFFIC, output));
        for (var process : processes) {
            var calls = history.callsOf(process).stream()
                    .filter(it -> concerns(it) && !it.is(history.isEncrypted() ? Kind.UNDECODED : Kind.CONNECTION));
            lines.addAll(last(findings.isEmpty() ? LAST_OF_TRAFFIC : 1, calls.map(ClientCall::line)));
        }
        return lines.stream().sorted(Comparator.comparing(TimelineEvent::at)).toList();
    }

    private static <T> List<T> last(int count, Stream<T> items) {
        var all = items.toList();
        return all.subList(Math.max(0, all.size() - count), all.size());
    }
}

package turtlelab.labctl.timeline;

import java.time.Duration;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import turtlelab.common.text.Printable;

/** A timeline as lines of text. Output follows a bar, so that it cannot pass for another kind of event. */
public final class TimelineText {
    public static final String TLS_NOTE =
            "TLS hides the requests of the processes: only their connections and the changes of keys are recorded";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");
    private static final int MAX_SHOWN_CHARACTERS = 200;
    private static final int LINES_BEFORE = 8;
    private static final int LINES_AROUND = 3;

    private final Timeline timeline;
    private final List<TimelineEvent> events;

    public TimelineText(Timeline timeline) {
        this.timeline = timeline;
        events = timeline.events();
        timeline.faults().forEach(it -> events.addAll(linesOf(it)));
        events.sort(Comparator.comparing(TimelineEvent::at));
    }

    /** The events and faults in their order, without the traffic. */
    List<TimelineEvent> events() {
        return events;
    }

    static List<TimelineEvent> linesOf(FaultSpan fault) {
        return fault.to().isPresent() && !fault.isInstant()
                ? List.of(injection(fault), note(fault.to().get(), "healed: " + fault.words()))
                : List.of(injection(fault));
    }

    private static TimelineEvent injection(FaultSpan fault) {
        return note(fault.from(), "injected: " + fault.words());
    }

    private static TimelineEvent note(Duration at, String text) {
        return new TimelineEvent(-1, at, at, TimelineEvent.Kind.NOTE, "", text);
    }

    /** All events with their times of day, and these verdicts. The processes' output comes with their traffic. */
    public String all(boolean withOutput, List<OutageVerdict> verdicts) {
        var all = new ArrayList<>(events);
        if (withOutput) {
            all.addAll(timeline.clients().lines());
        }
        var now = timeline.now();
        TrafficAnalyzer.analyze(timeline, now).forEach(it -> all.add(it.line()));
        for (var verdict : verdicts) {
            all.add(new TimelineEvent(-1, now, now, TimelineEvent.Kind.FINDING, verdict.process(), verdict.describe()));
        }
        all.sort(Comparator.comparing(TimelineEvent::at));
        var text = new StringBuilder();
        for (var event : all) {
            if (withOutput || event.kind() != TimelineEvent.Kind.OUTPUT) {
                text.append(timeline.timeOfDay(event.at()).format(TIME))
                        .append(line(event))
                        .append('\n');
            }
        }
        return text.toString();
    }

    /**
     * The lines around both ends of the violation, which are marked, and the faults that were active at its start.
     * Without a violation they are the lines before the given time.
     */
    public String excerpt(Duration failedAt) {
        var violation = timeline.violation();
        var from = violation.map(Timeline.Violation::from).orElse(failedAt);
        var to = violation.map(Timeline.Violation::to).orElse(failedAt);
        long first = events.stream().filter(it -> it.at().compareTo(from) < 0).count();
        long last = events.stream().filter(it -> it.at().compareTo(to) <= 0).count() - 1;
        var causes = timeline.faults().stream()
                .filter(it -> it.overlaps(from, from))
                .map(TimelineText::injection)
                .toList();
        var lines = new ArrayList<String>();
        int previous = -1;
        for (int i = 0; i < events.size() && events.get(i).at().compareTo(failedAt) <= 0; i++) {
            boolean isNear =
                    (i >= first - LINES_BEFORE && i <= first + LINES_AROUND) || Math.abs(i - last) <= LINES_AROUND;
            if (isNear || causes.contains(events.get(i))) {
                if (previous >= 0 && previous < i - 1) {
                    lines.add("     ...");
                }
                lines.add((i >= first && i <= last ? "!" : " ") + shorten(line(events.get(i))));
                previous = i;
            }
        }
        return String.join("\n", lines);
    }

    /** The end of a message that quotes these events. */
    public static String cite(List<TimelineEvent> events) {
        return events.stream().map(it -> shorten(line(it))).collect(Collectors.joining("\n", ":\n", ""));
    }

    public static String line(TimelineEvent event) {
        var text = (event.kind() == TimelineEvent.Kind.OUTPUT ? "| " : "")
                + COLOUR.matcher(event.text()).replaceAll("");
        return Printable.line("%10s  %-9s %s".formatted(seconds(event.at()), event.lane(), text.replace('\t', ' ')));
    }

    /** The beginning of a line that is too long for a message. */
    public static String shorten(String line) {
        return line.length() <= MAX_SHOWN_CHARACTERS
                ? line
                : Printable.line(line.substring(0, MAX_SHOWN_CHARACTERS)) + "...";
    }

    /** Such as {@code 1.250 s}. */
    public static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.3f s", time.toMillis() / 1e3);
    }
}

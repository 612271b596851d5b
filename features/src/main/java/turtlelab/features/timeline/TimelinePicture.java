package turtlelab.features.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.text.StringEscapeUtils;
import turtlelab.common.text.Printable;
import turtlelab.labctl.timeline.ClientCall;
import turtlelab.labctl.timeline.KeyChange;
import turtlelab.labctl.timeline.Timeline;
import turtlelab.labctl.timeline.TimelineEvent;
import turtlelab.labctl.timeline.TimelineText;
import turtlelab.labctl.timeline.TrafficAnalyzer;
import turtlelab.labctl.timeline.TrafficFinding;

/**
 * A timeline as SVG, with a lane for the steps and for each process and node. A lane has its states and events at the
 * top, and its faults as bands below them. Every shape has its text as a tooltip.
 */
public final class TimelinePicture {
    private static final int WIDTH = 1200;
    private static final int LEFT = 110;
    private static final int RIGHT = WIDTH - 25;
    private static final int TOP = 46;
    private static final int ROW = 20;
    private static final int CHARACTER_WIDTH = 7;

    /** In a lane with more faults, a label is cut to the width of its band. */
    private static final int MAX_LABELS = 20;

    private static final String STEP = "#dfe3e8";
    private static final String RUNNING = "#eef1f4";
    private static final String STATE = "#9fd8b4";
    private static final String LEADER = "#a9cdf2";
    private static final String FAULT = "#ffd280";
    private static final String OUTPUT = "#55606b";
    private static final String TRAFFIC = "#7b5cb8";
    private static final String VIOLATION = "#c4161c";

    private final Timeline timeline;
    private final List<TimelineEvent> events;
    private final List<TrafficFinding> findings;
    private final Duration start;
    private final Duration end;
    private final StringBuilder svg = new StringBuilder();
    private int y = TOP;

    private TimelinePicture(Timeline timeline, Duration end) {
        this.timeline = timeline;
        this.end = end;
        findings = TrafficAnalyzer.analyze(timeline, timeline.now());
        events = timeline.events().stream()
                .filter(it -> it.at().compareTo(end) <= 0)
                .toList();
        // The first step creates the lab, which takes long and shows nothing.
        start = eventsOf(TimelineEvent.Kind.STEP).stream()
                .skip(1)
                .findFirst()
                .map(TimelineEvent::at)
                .orElse(Duration.ZERO);
    }

    /** Draws the timeline up to this time. */
    public static String draw(Timeline timeline, Duration end) {
        return new TimelinePicture(timeline, end).drawAll();
    }

    private String drawAll() {
        drawSeries(eventsOf(TimelineEvent.Kind.STEP), "", STEP);
        finishLane("", "steps");
        timeline.processes().forEach(this::drawProcess);
        var changes = timeline.clients().changes().stream().map(KeyChange::line).toList();
        if (!changes.isEmpty()) {
            drawMarks(changes, KeyChange.LANE, TRAFFIC);
            finishLane(KeyChange.LANE, KeyChange.LANE);
        }
        eventsOf(TimelineEvent.Kind.CHECK_FAILED).stream()
                .map(TimelineEvent::lane)
                .distinct()
                .forEach(it -> {
                    drawMarks(eventsOf(TimelineEvent.Kind.CHECK_FAILED), it, VIOLATION);
                    finishLane(it, it);
                });
        for (var node : timeline.nodes()) {
            drawSeries(eventsOf(TimelineEvent.Kind.LEADER), node, LEADER);
            finishLane(node, node);
        }
        drawAxis();
        drawViolation();
        drawLegend();
        return """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" font-family="sans-serif" font-size="12"
                 style="background:#fff" role="img" aria-label="The timeline of the scenario">
                %s</svg>
                """.formatted(WIDTH, y + 2 * ROW, svg);
    }

    private List<TimelineEvent> eventsOf(TimelineEvent.Kind kind) {
        return events.stream().filter(it -> it.kind() == kind).toList();
    }

    /** Draws the events of this lane as bands that last until the next event of the series. */
    private void drawSeries(List<TimelineEvent> series, String lane, String colour) {
        for (int i = 0; i < series.size(); i++) {
            var event = series.get(i);
            if (event.lane().equals(lane)) {
                drawBand(event.at(), i + 1 < series.size() ? series.get(i + 1).at() : end, y, colour, event.text());
            }
        }
    }

    private void drawProcess(String process) {
        var own = events.stream().filter(it -> it.lane().equals(process)).toList();
        var runningSince = Optional.<Duration>empty();
        for (var event : own) {
            runningSince = runningSince.or(() -> Optional.of(event.at()));
            if (event.kind() == TimelineEvent.Kind.EXITED) {
                drawBand(runningSince.orElseThrow(), event.at(), y, RUNNING, "");
                runningSince = Optional.empty();
            }
        }
        runningSince.ifPresent(it -> drawBand(it, end, y, RUNNING, ""));
        timeline.shownState(process).ifPresent(state -> {
            for (var period : state.periodsIn(own)) {
                drawBand(period.start().at(), period.endOr(end), y, STATE, state.entered());
            }
        });
        drawMarks(own, process, OUTPUT);
        finishLane(process, process);
        drawTraffic(process);
    }

    /** Draws a lane with the process's requests, and above them its latest finding. */
    private void drawTraffic(String process) {
        var calls = timeline.clients().callsOf(process);
        if (calls.isEmpty()) {
            return;
        }
        drawMarks(calls.stream().map(ClientCall::line).toList(), process, TRAFFIC);
        var own = findings.stream().filter(it -> it.process().equals(process)).toList();
        drawMarks(own.stream().map(TrafficFinding::line).toList(), process, VIOLATION);
        if (!own.isEmpty()) {
            var text = fit(own.getLast().text(), RIGHT - LEFT);
            drawText(Math.min(x(own.getLast().at()), RIGHT - text.length() * CHARACTER_WIDTH), y + 13, "", text);
        }
        finishLane("", "its requests");
    }

    /** Draws at most one mark for each few pixels, which bounds the picture's size. */
    private void drawMarks(List<TimelineEvent> marked, String lane, String colour) {
        int free = 0;
        for (var event : marked) {
            int x = x(event.at());
            if (event.lane().equals(lane) && x >= free) {
                drawBox(x, y + ROW - 1, 3, 8, colour, TimelineText.line(event).strip());
                free = x + 4;
            }
        }
    }

    /** Draws the lane's name, its faults and its part of the violation, and moves below it. */
    private void finishLane(String lane, String name) {
        int top = y;
        drawText(8, y + 14, "font-weight=\"bold\"", fit(name, LEFT - 12));
        y += ROW + 9;
        y += drawFaults(lane) * ROW + 6;
        timeline.violation()
                .filter(it -> it.lanes().contains(lane))
                .ifPresent(it -> drawShade(
                        x(it.from()), top - 3, Math.max(2, x(it.to()) - x(it.from())), y - top, VIOLATION + "30"));
        drawShade(0, y - 4, WIDTH, 1, STEP);
    }

    /** Puts each fault into the first row with room for its band and its label, and returns the number of rows. */
    private int drawFaults(String lane) {
        var rowEnds = new ArrayList<Integer>();
        var faults = timeline.faults().stream()
                .filter(it -> it.lanes().contains(lane))
                .toList();
        for (var fault : faults) {
            int left = x(fault.from());
            int row = 0;
            while (row < rowEnds.size() && rowEnds.get(row) > left) {
                row++;
            }
            if (row == rowEnds.size()) {
                rowEnds.add(0);
            }
            int wanted = faults.size() > MAX_LABELS ? 0 : (fault.words().length() + 1) * CHARACTER_WIDTH;
            int room = Math.max(x(fault.to().orElse(end)) - left, Math.min(wanted, WIDTH - left));
            rowEnds.set(row, left + room);
            drawBand(fault.from(), fault.to().orElse(end), y + row * ROW, FAULT, fault.words(), room);
        }
        return rowEnds.size();
    }

    private void drawAxis() {
        long interval = 1;
        for (int i = 0; end.minus(start).toSeconds() / interval > 15; i++) {
            interval *= i % 2 == 0 ? 5 : 2;
        }
        for (long second = (start.toSeconds() / interval + 1) * interval;
                second <= end.toSeconds();
                second += interval) {
            int x = x(Duration.ofSeconds(second));
            drawShade(x, TOP - 6, 1, y - TOP + 2, "#00000014");
            drawText(x, TOP - 10, "text-anchor=\"middle\"", second + " s");
        }
    }

    private void drawViolation() {
        var violation = timeline.violation().orElse(new Timeline.Violation(end, end, List.of(), "the scenario failed"));
        int x = x(violation.from());
        var text = fit(violation.text(), WIDTH - LEFT);
        drawShade(x - 1, ROW, 2, y - ROW - 4, VIOLATION);
        drawText(Math.min(x, RIGHT - text.length() * CHARACTER_WIDTH), 15, "fill=\"" + VIOLATION + "\"", text);
    }

    private void drawLegend() {
        var entries = List.of(
                Map.entry(RUNNING, "process running"),
                Map.entry(STATE, "in the checked state"),
                Map.entry(OUTPUT, "output, start or exit"),
                Map.entry(TRAFFIC, "request or change"),
                Map.entry(LEADER, "latest Raft leader"),
                Map.entry(FAULT, "fault"),
                Map.entry(VIOLATION, "violation"));
        int x = LEFT;
        for (var entry : entries) {
            drawShade(x, y + 10, 12, 12, entry.getKey());
            drawText(x + 17, y + 20, "", entry.getValue());
            x += entry.getValue().length() * CHARACTER_WIDTH + 40;
        }
    }

    private void drawBand(Duration from, Duration to, int top, String colour, String text) {
        drawBand(from, to, top, colour, text, x(to) - x(from));
    }

    private void drawBand(Duration from, Duration to, int top, String colour, String text, int labelWidth) {
        int width = Math.max(3, x(to) - x(from) - 1);
        drawBox(
                x(from),
                top,
                width,
                ROW - 2,
                colour,
                "%s to %s %s".formatted(TimelineText.seconds(from), TimelineText.seconds(to), text));
        drawText(x(from) + 4, top + 13, "pointer-events=\"none\"", fit(text, labelWidth - 4));
    }

    private void drawBox(int x, int top, int width, int height, String colour, String tooltip) {
        svg.append("<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"%s\"><title>%s</title></rect>\n"
                .formatted(x, top, width, height, colour, escape(TimelineText.shorten(tooltip))));
    }

    /** Draws a box that does not hide the tooltips below it. */
    private void drawShade(int x, int top, int width, int height, String colour) {
        svg.append("<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"%s\" pointer-events=\"none\"/>\n"
                .formatted(x, top, width, height, colour));
    }

    private void drawText(int x, int baseline, String attributes, String text) {
        svg.append("<text x=\"%d\" y=\"%d\" %s>%s</text>\n".formatted(x, baseline, attributes, escape(text)));
    }

    private int x(Duration at) {
        double share = (double) at.minus(start).toNanos()
                / Math.max(1, end.minus(start).toNanos());
        return LEFT + (int) (Math.clamp(share, 0, 1) * (RIGHT - LEFT));
    }

    private static String fit(String text, int width) {
        int most = width / CHARACTER_WIDTH;
        if (text.length() <= most) {
            return text;
        }
        return most < 4 ? "" : text.substring(0, most - 1) + "…";
    }

    private static String escape(String text) {
        return StringEscapeUtils.escapeXml10(Printable.line(text));
    }
}

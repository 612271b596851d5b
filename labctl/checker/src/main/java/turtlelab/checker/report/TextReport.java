package turtlelab.checker.report;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.checker.result.CheckVerdict;
import turtlelab.checker.result.Counterexample;
import turtlelab.checker.result.RunTimeline;
import turtlelab.common.text.Printable;

/** A report for a terminal, with the verdict at the end. */
public final class TextReport {

    private static final int MAX_WIDTH = 120;

    private final CheckVerdict verdict;
    private final int width;
    private final List<String> lines = new ArrayList<>();

    private TextReport(CheckVerdict verdict, int width) {
        this.verdict = verdict;
        this.width = Math.min(width, MAX_WIDTH);
    }

    /** Lines of at most {@code width} columns, free of control characters from the history. */
    public static List<String> of(CheckVerdict verdict, int width) {
        var report = new TextReport(verdict, width);
        report.write();
        return report.lines.stream()
                .map(it -> Printable.line(it).stripTrailing())
                .toList();
    }

    private void write() {
        verdict.firstViolation().ifPresent(this::lead);
        addWrapped("", verdict.timeline().title());
        verdict.timeline().origin().forEach(it -> addWrapped("", it));
        addWrapped("", verdict.timeline().summary());
        addWrapped("", verdict.timeline().longestUnavailability());
        lines.add("");
        draw(TimelineChart.of(verdict));
        lines.add("");
        int column = verdict.results().stream()
                        .mapToInt(it -> it.validity().toString().length())
                        .max()
                        .orElse(0)
                + 2;
        verdict.results()
                .forEach(it -> addWrapped(
                        padded(it.validity().toString(), column),
                        "%s (%s)".formatted(it.guarantee().description(), it.details())));
        listViolations();
        for (var allowed : verdict.allowedAnomalies()) {
            lines.add("");
            show("Allowed:  ", allowed);
        }
        if (ImpactTexts.areWanted(verdict)) {
            listImpact();
        }
        lines.add("");
        addWrapped("", "Verdict: %s. %s".formatted(verdict.validity(), verdict.reason()));
    }

    private void listImpact() {
        lines.add("");
        var steps = ImpactTexts.describeSteps(verdict);
        lines.add(steps.isEmpty() ? "The lab observed no step." : "Steps:");
        steps.forEach(it -> addWrapped("  * ", it));
        ImpactTexts.describeFigures(verdict.impact()).forEach(it -> addWrapped("", it));
    }

    private void lead(Counterexample first) {
        addWrapped("First violation: ", ReportTexts.describe(first));
        CitedLine.in(verdict, first).forEach(it -> addWrapped("  * ", it.toString()));
        ReportTexts.knownBugs(verdict).ifPresent(it -> addWrapped("", it));
        lines.add("");
    }

    private void listViolations() {
        for (var result : verdict.results()) {
            var own = result.violations().stream()
                    .filter(it -> !verdict.followsDivergence(it))
                    .toList();
            if (!own.isEmpty()) {
                lines.add("");
                addWrapped("Violated: ", result.guarantee().description());
                own.forEach(it -> show("Observed: ", it));
            }
        }
        var consequences = ReportTexts.consequences(verdict);
        if (!consequences.isEmpty()) {
            lines.add("");
            addWrapped("", ReportTexts.CONSEQUENCES);
            consequences.forEach(it -> addWrapped("  * ", ReportTexts.describe(it)));
        }
    }

    private void show(String prefix, Counterexample example) {
        addWrapped(prefix, ReportTexts.describe(example));
        var cited = CitedLine.in(verdict, example);
        cited.forEach(it -> addWrapped("  * ", it.toString()));
        draw(TimelineChart.around(cited, verdict.timeline()));
    }

    private void draw(TimelineChart chart) {
        int labels = Math.min(
                width / 3,
                chart.lanes().stream().mapToInt(it -> it.label().length()).max().orElse(0));
        int columns = width - labels - 1;
        chart.lanes().forEach(it -> lines.add(padded(it.label(), labels) + " " + strip(chart, it, columns)));
        var end = RunTimeline.seconds(chart.to());
        lines.add(" ".repeat(labels + 1) + padded(RunTimeline.seconds(chart.from()), columns - end.length()) + end);
    }

    private static String strip(TimelineChart chart, TimelineChart.Lane lane, int columns) {
        var strip = ".".repeat(columns).toCharArray();
        for (var bar : lane.bars()) {
            var interval = bar.interval();
            int from = Math.min(columns - 1, (int) Math.round(chart.position(interval.from()) * columns));
            int to = Math.max(from + 1, (int) Math.round(chart.position(interval.to()) * columns));
            char symbol = symbol(lane.style(), bar.height());
            for (int i = from; i < to; i++) {
                strip[i] = strip[i] == '.' || symbol > strip[i] ? symbol : strip[i];
            }
        }
        return new String(strip);
    }

    private static char symbol(TimelineChart.Style style, double height) {
        return switch (style) {
            case WRITES -> '#';
            case LEADER -> '=';
            case FAULT -> 'x';
            case EXHIBIT -> '!';
            case LATENCY, ERRORS -> Character.forDigit((int) Math.ceil(9 * height), 10);
        };
    }

    private void addWrapped(String prefix, String text) {
        int available = width - prefix.length();
        var pieces = Pattern.compile("(?s)\\S.{0,%d}(?= |$)|\\S{1,%d}".formatted(available - 1, available))
                .matcher(text);
        for (var start = prefix; pieces.find(); start = " ".repeat(prefix.length())) {
            lines.add(start + pieces.group());
        }
    }

    private static String padded(String text, int length) {
        return text.length() > length ? text.substring(0, length - 1) + "…" : text + " ".repeat(length - text.length());
    }
}

package turtlelab.judge.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.join.text.Printable;
import turtlelab.judge.verdict.Course;
import turtlelab.judge.verdict.Exhibit;
import turtlelab.judge.verdict.Verdict;

/**
 * A report for a terminal, with the verdict at the end.
 */
public final class TextReport {

    private static final int WIDEST = 120;

    private final Verdict verdict;
    private final int width;
    private final List<String> lines = new ArrayList<>();

    private TextReport(Verdict verdict, int width) {
        this.verdict = verdict;
        this.width = Math.min(width, WIDEST);
    }

    /**
 * Lines of at most {@code width} columns, free of control characters from the history.
 */
    public static List<String> of(Verdict verdict, int width) {
        var report = new TextReport(verdict, width);
        report.write();
        return report.lines.stream().map(it -> Printable.line(it).stripTrailing()).toList();
    }

    private void write() {
        say("", verdict.course().title());
        say("", verdict.course().summary());
        lines.add("");
        draw(Chart.of(verdict));
        lines.add("");
        int column =
                verdict.rulings().stream()
                                .mapToInt(it -> it.standing().toString().length())
                                .max()
                                .orElse(0)
                        + 2;
        verdict.rulings()
                .forEach(
                        it ->
                                say(
                                        padded(it.standing().toString(), column),
                                        "%s (%s)"
                                                .formatted(it.promise().sentence(), it.grounds())));
        for (var ruling : verdict.rulings()) {
            if (!ruling.breaches().isEmpty()) {
                lines.add("");
                say("Violated: ", ruling.promise().sentence());
                show("Observed: ", ruling.breaches().getFirst());
            }
        }
        for (var surprise : verdict.surprises()) {
            lines.add("");
            show("Allowed:  ", surprise);
        }
        lines.add("");
        say("", "Verdict: %s. %s".formatted(verdict.standing(), verdict.reason()));
    }

    private void show(String lead, Exhibit exhibit) {
        say(lead, exhibit.sentence());
        var cited = Cited.in(verdict, exhibit);
        cited.forEach(it -> say("  * ", it.toString()));
        draw(Chart.around(cited, verdict.course()));
    }

    private void draw(Chart chart) {
        int labels =
                Math.min(
                        width / 3,
                        chart.lanes().stream().mapToInt(it -> it.label().length()).max().orElse(0));
        int columns = width - labels - 1;
        chart.lanes()
                .forEach(
                        it ->
                                lines.add(
                                        padded(it.label(), labels)
                                                + " "
                                                + strip(chart, it, columns)));
        var end = Course.seconds(chart.to());
        lines.add(
                " ".repeat(labels + 1)
                        + padded(Course.seconds(chart.from()), columns - end.length())
                        + end);
    }

    private static String strip(Chart chart, Chart.Lane lane, int columns) {
        var strip = ".".repeat(columns).toCharArray();
        char ink =
                switch (lane.ink()) {
                    case WRITES -> '#';
                    case LEADER -> '=';
                    case FAULT -> 'x';
                    case EXHIBIT -> '!';
                };
        for (var stretch : lane.stretches()) {
            int from =
                    Math.min(columns - 1, (int) Math.round(chart.place(stretch.from()) * columns));
            Arrays.fill(
                    strip,
                    from,
                    Math.max(from + 1, (int) Math.round(chart.place(stretch.to()) * columns)),
                    ink);
        }
        return new String(strip);
    }

    private void say(String lead, String text) {
        int room = width - lead.length();
        var pieces =
                Pattern.compile("(?s)\\S.{0,%d}(?= |$)|\\S{1,%d}".formatted(room - 1, room))
                        .matcher(text);
        for (var start = lead; pieces.find(); start = " ".repeat(lead.length())) {
            lines.add(start + pieces.group());
        }
    }

    private static String padded(String text, int length) {
        return text.length() > length
                ? text.substring(0, length - 1) + "…"
                : text + " ".repeat(length - text.length());
    }
}

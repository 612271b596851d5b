package turtlelab.judge.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import turtlelab.judge.verdict.Course;
import turtlelab.judge.verdict.Exhibit;
import turtlelab.judge.verdict.Verdict;

/**
 * A report as one self-contained HTML page without scripts.
 */
public final class HtmlReport {

    private final Verdict verdict;
    private final StringBuilder page = new StringBuilder();

    private HtmlReport(Verdict verdict) {
        this.verdict = verdict;
    }

    public static String of(Verdict verdict) throws IOException {
        var report = new HtmlReport(verdict);
        report.write();
        try (var head = Objects.requireNonNull(HtmlReport.class.getResourceAsStream("head.html"))) {
            return new String(head.readAllBytes(), UTF_8) + report.page;
        }
    }

    private void write() {
        var course = verdict.course();
        add("<title>{}: {}</title>", verdict.standing(), course.title());
        add(
                "<h1 class='{}'>Verdict: {}</h1><p>{}</p>",
                verdict.standing().name(),
                verdict.standing(),
                verdict.reason());
        add("<h2>Timeline</h2><p>{}<br>{}</p>", course.title(), course.summary());
        draw(Chart.of(verdict));
        add("<h2>Guarantees</h2><table>");
        for (var it : verdict.rulings()) {
            add(
                    "<tr><th class='{}'>{}<td>{}<td>{}",
                    it.standing().name(),
                    it.standing(),
                    it.promise().sentence(),
                    it.grounds());
        }
        add("</table>");
        for (var ruling : verdict.rulings()) {
            ruling.breaches().forEach(it -> show("Violated: " + ruling.promise().sentence(), it));
        }
        verdict.surprises().forEach(it -> show("Surprising, but allowed", it));
    }

    private void show(String heading, Exhibit exhibit) {
        var cited = Cited.in(verdict, exhibit);
        add("<section><h2>{}</h2><p>{}</p><ul>", heading, exhibit.sentence());
        cited.forEach(it -> add("<li>{}", it));
        add("</ul>");
        draw(Chart.around(cited, verdict.course()));
        add("</section>");
    }

    private void draw(Chart chart) {
        add("<table class='chart'>");
        for (var lane : chart.lanes()) {
            add("<tr><th scope='row'>{}<td><svg class='{}'>", lane.label(), lane.ink());
            for (var it : lane.stretches()) {
                double from = chart.place(it.from());
                add(
                        "<rect x='{}' width='{}' height='14'>",
                        percent(from),
                        percent(Math.max(0.001, chart.place(it.to()) - from)));
                add(
                        "<title>{} to {}</title></rect>",
                        Course.seconds(it.from()),
                        Course.seconds(it.to()));
            }
            add("</svg>");
        }
        add(
                "<tr><td><td>{}<span>{}</span></table>",
                Course.seconds(chart.from()),
                Course.seconds(chart.to()));
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.2f%%", 100 * share);
    }

    /**
 * Appends markup, replacing each {@code {}} by an escaped value. All output goes through here.
 */
    private void add(String markup, Object... values) {
        var parts = markup.split("\\{}", -1);
        for (int i = 0; i < values.length; i++) {
            page.append(parts[i])
                    .append(
                            values[i]
                                    .toString()
                                    .replace("&", "&amp;")
                                    .replace("<", "&lt;")
                                    .replace("'", "&#39;"));
        }
        page.append(parts[values.length]).append('\n');
    }
}

package turtlelab.checker.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import turtlelab.checker.result.CheckVerdict;
import turtlelab.checker.result.Counterexample;
import turtlelab.checker.result.RunTimeline;

/** A report as one self-contained HTML page without scripts. */
public final class HtmlReport {

    private final CheckVerdict verdict;
    private final StringBuilder page = new StringBuilder();

    private HtmlReport(CheckVerdict verdict) {
        this.verdict = verdict;
    }

    public static String of(CheckVerdict verdict) throws IOException {
        var report = new HtmlReport(verdict);
        report.write();
        try (var head = Objects.requireNonNull(HtmlReport.class.getResourceAsStream("head.html"))) {
            return new String(head.readAllBytes(), UTF_8) + report.page;
        }
    }

    private void write() {
        var timeline = verdict.timeline();
        add("<title>{}: {}</title>", verdict.validity(), timeline.title());
        add(
                "<main><h1 class='{}'>Verdict: {}</h1><p>{}</p>",
                verdict.validity().name(),
                verdict.validity(),
                verdict.reason());
        if (ImpactTexts.areWanted(verdict)) {
            ImpactTexts.describeFigures(verdict.impact()).forEach(it -> add("<p>{}</p>", it));
            add("<ul>");
            ImpactTexts.describeSteps(verdict).forEach(it -> add("<li>{}", it));
            add("</ul>");
        }
        verdict.firstViolation().ifPresent(it -> {
            show("First violation", it);
            ReportTexts.knownBugs(verdict).ifPresent(hint -> add("<p>{}</p>", hint));
        });
        add("<h2>Run</h2><p>{}", timeline.title());
        timeline.origin().forEach(it -> add("<br>{}", it));
        add("</p><h2>Timeline</h2><p>{}<br>{}</p>", timeline.summary(), timeline.longestUnavailability());
        draw(TimelineChart.of(verdict));
        add("<h2>Guarantees</h2><table>");
        for (var it : verdict.results()) {
            add(
                    "<tr><th class='{}'>{}<td>{}<td>{}",
                    it.validity().name(),
                    it.validity(),
                    it.guarantee().description(),
                    it.details());
        }
        add("</table>");
        for (var result : verdict.results()) {
            result.violations().stream()
                    .filter(it -> !verdict.followsDivergence(it))
                    .forEach(it -> show("Violated: " + result.guarantee().description(), it));
        }
        var consequences = ReportTexts.consequences(verdict);
        if (!consequences.isEmpty()) {
            add("<details><summary>{}</summary>", ReportTexts.CONSEQUENCES);
            consequences.forEach(it -> show("Later violation", it));
            add("</details>");
        }
        verdict.allowedAnomalies().forEach(it -> show("Surprising, but allowed", it));
        add("</main>");
    }

    private void show(String heading, Counterexample example) {
        var cited = CitedLine.in(verdict, example);
        add("<section><h2>{}</h2><p>{} [{}]</p><ul>", heading, example.description(), example.kind());
        cited.forEach(it -> add("<li>{}", it));
        add("</ul>");
        draw(TimelineChart.around(cited, verdict.timeline()));
        add("</section>");
    }

    private void draw(TimelineChart chart) {
        add("<table class='chart'>");
        for (var lane : chart.lanes()) {
            add("<tr><th scope='row'>{}<td><svg class='{}'>", lane.label(), lane.style());
            for (var bar : lane.bars()) {
                var it = bar.interval();
                double from = chart.position(it.from());
                add(
                        "<rect x='{}' y='{}' width='{}' height='{}'>",
                        percent(from),
                        percent(1 - bar.height()),
                        percent(Math.max(0.001, chart.position(it.to()) - from)),
                        percent(bar.height()));
                add(
                        "<title>{}, {} to {}</title></rect>",
                        it.name(),
                        RunTimeline.seconds(it.from()),
                        RunTimeline.seconds(it.to()));
            }
            add("</svg>");
        }
        add(
                "<tr><td><td>{}<span>{}</span></table>",
                RunTimeline.seconds(chart.from()),
                RunTimeline.seconds(chart.to()));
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
                    .append(values[i]
                            .toString()
                            .replace("&", "&amp;")
                            .replace("<", "&lt;")
                            .replace("'", "&#39;"));
        }
        page.append(parts[values.length]).append('\n');
    }
}

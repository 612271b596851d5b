package turtlelab.features.runner;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import turtlelab.features.review.Assessment;
import turtlelab.features.review.ReviewLine;

/** The HTML of a review, for the report's first page. */
record ReviewPanel(Review review) {
    private static final String PANEL = """
            <section class="review-panel" style="clear:both;margin:12px 0;padding:12px 16px;text-align:left;
             background:#fff;color:#222;overflow-wrap:anywhere">
            <h3 style="margin:0 0 8px">%s</h3>
            <table style="width:100%%;border-collapse:collapse">%s</table>%s</section>
            """;

    private static final String ROW = """
            <tr style="border-top:1px solid #ddd;vertical-align:top">
            <th scope="row" style="padding:6px 16px 6px 0;white-space:nowrap;color:%s">%s</th>
            <td style="padding:6px 0;width:100%%"><strong>%s</strong>%s</td></tr>
            """;

    /** Takes the pages of the failed scenarios by their locations, and the feature if labctl wrote it. */
    String html(Map<String, Path> pages, Optional<Path> feature) {
        var rows = new StringBuilder();
        for (var line : review.lines()) {
            var verdict = line.assessment().verdict();
            var page =
                    Optional.ofNullable(pages.get(line.scenario())).map(it -> link(it, "The timeline and all steps"));
            rows.append(ROW.formatted(
                    findColour(verdict),
                    verdict.label(),
                    FailurePanel.escape(line.obligation()),
                    explain(line) + page.orElse("")));
        }
        return PANEL.formatted(
                review.tally(),
                rows,
                feature.map(it -> link(it, "The feature, to keep and edit")).orElse(""));
    }

    private static String explain(ReviewLine line) {
        var assessment = line.assessment();
        var html =
                new StringBuilder("<div>" + FailurePanel.escape(line.explain().getFirst()) + "</div>");
        if (!assessment.evidence().isEmpty()) {
            html.append(FailurePanel.preformat(String.join("\n", assessment.evidence())));
        }
        return html + "<div>" + FailurePanel.escape(assessment.advice()).replaceAll("`([^`]*)`", "<code>$1</code>")
                + "</div>";
    }

    private static String link(Path file, String text) {
        return "<div>" + FailurePanel.link(String.valueOf(file.getFileName()), text) + "</div>";
    }

    private static String findColour(Assessment.Verdict verdict) {
        return switch (verdict) {
            case KEPT -> "#1b6e2d";
            case BROKEN, EXITED -> "#c4161c";
            case NOT_TESTED -> "#666";
        };
    }
}

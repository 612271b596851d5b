package turtlelab.features.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.commons.text.StringEscapeUtils;
import turtlelab.common.text.Printable;
import turtlelab.features.lab.FailureEvidence;

/**
 * The HTML that explains a failed scenario, on the report's first page and on the scenario's own.
 *
 * @param id Cucumber's ID of the scenario, which its page has in an attachment
 * @param step the text of the failed step
 */
record FailurePanel(String id, ScenarioResult result, String step) {
    private static final String PANEL = """
            <section class="failure-panel" style="clear:both;margin:12px 0;padding:12px 16px;text-align:left;
             background:#fff;color:#222;border-left:6px solid #c4161c;overflow-wrap:anywhere">
            <h3 style="margin:0 0 8px">Failed: %s</h3>
            <p><strong>%s</strong><br>%s, seed %d</p>
            %s</section>
            """;

    /** The short form, with a link to the scenario's page if it has one. */
    String summary(Optional<Path> page, long seed) {
        var link =
                page.map(it -> "<p>" + link(String.valueOf(it.getFileName()), "The timeline and all steps") + "</p>");
        return panel(seed, (result.excerpt().isEmpty() ? "" : preformat(result.excerpt())) + link.orElse(""));
    }

    /** The form with the picture, for a page in this folder. */
    String details(Path report, long seed) throws IOException {
        var html = new StringBuilder();
        var picture = result.findEvidence(FailureEvidence.PICTURE);
        if (picture.isPresent()) {
            html.append(Files.readString(picture.get())).append(preformat(result.excerpt()));
        }
        var links = new ArrayList<String>();
        for (var name : List.of(FailureEvidence.TIMELINE, FailureEvidence.SCRIPT)) {
            result.findEvidence(name)
                    .ifPresent(it ->
                            links.add(link(report.toUri().relativize(it.toUri()).toASCIIString(), name)));
        }
        return panel(seed, html + "<p>" + String.join(", ", links) + "</p>");
    }

    private String panel(long seed, String html) {
        var location = result.step().isEmpty() ? result.location() : result.step();
        return PANEL.formatted(
                escape(result.name()), escape(step), escape(location), seed, preformat(result.message()) + html);
    }

    static String link(String target, String text) {
        return "<a href=\"%s\">%s</a>".formatted(escape(target), text);
    }

    static String preformat(String text) {
        var lines = text.lines().map(FailurePanel::escape).collect(Collectors.joining("\n"));
        return "<pre style=\"white-space:pre-wrap;font-family:monospace;max-height:32em;overflow:auto\">" + lines
                + "</pre>";
    }

    static String escape(String text) {
        return StringEscapeUtils.escapeHtml4(Printable.line(text));
    }
}

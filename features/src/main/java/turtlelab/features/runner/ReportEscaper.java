package turtlelab.features.runner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A filter that keeps user text from becoming markup in Serenity's report, whose templates escape
 * only some fields. Before rendering, special characters become private-use characters, which
 * templates and Markdown leave alone. Afterwards these become HTML entities.
 */
final class ReportEscaper {
    private static final int PRIVATE_USE = 0xF700;
    private static final Pattern HTML = Pattern.compile("[<>&\"'\\\\]");
    private static final Pattern HTML_OR_MARKDOWN = Pattern.compile("[<>&\"'\\\\\\[*_`$]");
    private static final Pattern MASKED = Pattern.compile("[\\uF720-\\uF77E]");

    /** As in a table of examples. It is never the user's text, whose ampersands are masked. */
    private static final Pattern ESCAPED_TWICE = Pattern.compile("&amp;([a-zA-Z]\\w*;)");

    /** The fields of an outcome that are not shown as prose, and may be parsed. */
    private static final Set<String> STRUCTURED = Set.of(
            "result",
            "annotatedResult",
            "startTime",
            "endTime",
            "id",
            "path",
            "type",
            "errorType",
            "declaringClass",
            "methodName",
            "fileName");

    private ReportEscaper() {}

    /** Masks the text in a scenario's outcome, in place. */
    static void mask(ObjectNode outcome) {
        var _ = masked("", outcome);
    }

    private static JsonNode masked(String field, JsonNode json) {
        if (json instanceof ObjectNode object) {
            object.properties().forEach(it -> it.setValue(masked(it.getKey(), it.getValue())));
        } else if (json instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, masked(field, array.get(i)));
            }
        } else if (json.isTextual()) {
            var special = STRUCTURED.contains(field) ? HTML : HTML_OR_MARKDOWN;
            var lines = json.asText().split("(?=\\R)", -1);
            for (int i = 0; i < lines.length; i++) {
                boolean isRowOfTable = i > 0 && lines[i].strip().startsWith("|");
                lines[i] = isRowOfTable ? lines[i] : lines[i].replace('|', substitute('|'));
            }
            return TextNode.valueOf(special.matcher(String.join("", lines))
                    .replaceAll(it -> String.valueOf(substitute(it.group().charAt(0)))));
        }
        return json;
    }

    private static char substitute(char special) {
        return (char) (PRIVATE_USE + special);
    }

    /** Rewrites the text of a rendered page. */
    static String unmask(String page) {
        return MASKED.matcher(ESCAPED_TWICE.matcher(page).replaceAll("&$1"))
                .replaceAll(it -> "&#%d;".formatted(it.group().charAt(0) - PRIVATE_USE));
    }
}

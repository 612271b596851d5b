package turtlelab.system.transcript;

import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The placeholders in an expected line; all other text is literal.
 *
 * @param syntax the placeholder syntax
 * @param toRegex the regular expression that a placeholder stands for
 */
record LinePlaceholders(Pattern syntax, Function<MatchResult, String> toRegex) {

    /** Converts an expected line to a regular expression. */
    String patternOf(String line) {
        var places = syntax.matcher(line);
        var pattern = new StringBuilder();
        int end = 0;
        for (; places.find(); end = places.end()) {
            pattern.append(Pattern.quote(line.substring(end, places.start())))
                    .append("(?:%s)".formatted(toRegex.apply(places)));
        }
        return pattern.append(Pattern.quote(line.substring(end))).toString();
    }
}

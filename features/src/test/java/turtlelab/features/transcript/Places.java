package turtlelab.features.transcript;

import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The placeholders in an expected line; all other text is literal.
 * @param written the placeholder syntax
 * @param meaning the regular expression that a placeholder stands for
 */
record Places(Pattern written, Function<MatchResult, String> meaning) {

    /**
 * Converts an expected line to a regular expression.
 */
    String patternOf(String line) {
        var places = written.matcher(line);
        var pattern = new StringBuilder();
        int end = 0;
        for (; places.find(); end = places.end()) {
            pattern.append(Pattern.quote(line.substring(end, places.start())))
                    .append("(?:%s)".formatted(meaning.apply(places)));
        }
        return pattern.append(Pattern.quote(line.substring(end))).toString();
    }
}

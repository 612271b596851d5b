package turtlelab.features.runner;

import java.util.Comparator;
import java.util.List;
import org.apache.commons.text.similarity.LongestCommonSubsequence;

/** A search for the step patterns that are most like an undefined step. */
final class NearestSteps {
    private static final int SUGGESTIONS = 3;

    private NearestSteps() {}

    static List<String> to(String step, List<String> patterns) {
        var wanted = step.replaceAll("\"[^\"]*\"", "\"\"").replaceAll("\\b[0-9]+\\b", "0");
        return patterns.stream()
                .sorted(Comparator.comparingDouble(it -> distance(wanted, example(it))))
                .limit(SUGGESTIONS)
                .toList();
    }

    /** The pattern as a step with empty arguments. */
    private static String example(String pattern) {
        return pattern.replace("{string}", "\"\"")
                .replace("{int}", "0")
                .replace("{limit}", "0 seconds")
                .replace("{turtle}", "turtle1")
                .replaceAll("\\{\\w*}|[()]", "");
    }

    /** The share of characters that differ, so that short patterns have no advantage. */
    private static double distance(String one, String other) {
        double common = new LongestCommonSubsequence().apply(one, other);
        return 1 - 2 * common / (one.length() + other.length());
    }
}

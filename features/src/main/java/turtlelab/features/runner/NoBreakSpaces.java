package turtlelab.features.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A finder of the no-break spaces that a feature gets when it is copied from a web page. Gherkin does not take them
 * for spaces, and its errors do not show the difference.
 */
final class NoBreakSpaces {
    static final String ADVICE = "this line has a no-break space, as web pages do: replace it with a plain space";

    private static final Pattern SPACE = Pattern.compile("[\u00A0\u2007\u202F]");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");
    private static final Pattern FENCE = Pattern.compile("\\h*(\"\"\"|```)");
    private static final Pattern BROKEN_KEYWORD =
            Pattern.compile("\\h*(Given|When|Then|And|But|\\*|Scenario)" + SPACE.pattern());

    private NoBreakSpaces() {}

    /** Whether the line has one outside its quoted strings. */
    static boolean occurIn(String line) {
        return SPACE.matcher(QUOTED.matcher(line).replaceAll("")).find();
    }

    /** The numbers of the lines that have one after a keyword. Gherkin takes such a line for a description. */
    static List<Integer> findIgnoredLines(String feature) {
        var found = new ArrayList<Integer>();
        var lines = feature.lines().toList();
        var openFence = "";
        for (int i = 0; i < lines.size(); i++) {
            var fence = FENCE.matcher(lines.get(i));
            var mark = fence.lookingAt() ? fence.group(1) : "";
            if (!openFence.isEmpty()) {
                openFence = mark.equals(openFence) ? "" : openFence;
            } else if (BROKEN_KEYWORD.matcher(lines.get(i)).lookingAt()) {
                found.add(i + 1);
            } else {
                openFence = mark;
            }
        }
        return found;
    }
}

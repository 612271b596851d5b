package turtlelab.system.transcript;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import turtlelab.features.fixture.MeasuredNotes;

/**
 * The output that a page shows under a command. A {@code …} matches any text within a line or,
 * alone on a line, any number of lines. IDs, times, PIDs, sizes and column spacing may vary.
 * {@link MeasuredNotes} are ignored unless the page shows one.
 */
record ExpectedOutput(List<String> lines) {

    private static final String WILDCARD = "…";
    private static final LinePlaceholders PLACEHOLDERS = new LinePlaceholders(Pattern.compile(WILDCARD), _ -> ".*");

    /** All text up to where a line begins. */
    private static final String ANY_LINES = "(?s:.*)(?<![^\\n])";

    /** Whether it is empty or only a wildcard. */
    boolean isUnspecified() {
        return lines.stream().allMatch(line -> line.isBlank() || line.strip().equals(WILDCARD));
    }

    boolean matches(String text) {
        var shown = String.join("\n", lines);
        var pattern = plain(shown).lines().map(ExpectedOutput::patternOf).collect(Collectors.joining());
        var compared = MeasuredNotes.areNamedIn(shown) ? text : MeasuredNotes.removeFrom(text);
        return Pattern.matches(pattern, plain(compared));
    }

    private static String patternOf(String line) {
        return line.equals(WILDCARD) ? ANY_LINES : PLACEHOLDERS.patternOf(line) + "\n";
    }

    private static String plain(String text) {
        var lines = OutputMask.normalize(text)
                .lines()
                .map(line -> line.replaceAll("\\s+", " ").stripTrailing());
        return lines.collect(Collectors.joining("\n")).strip() + "\n";
    }
}

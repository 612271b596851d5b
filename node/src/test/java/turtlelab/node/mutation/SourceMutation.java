package turtlelab.node.mutation;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A mutation of one place in the production source, and the test that must detect it.
 *
 * @param name a short description of the bug
 * @param file below {@code src/main/java/turtlelab/node}
 * @param original source text that occurs exactly once, ignoring line breaks
 * @param replacement the text that replaces it
 */
record SourceMutation(String name, String file, String original, String replacement, MutationDetector detector) {

    /** Returns the mutated source. */
    String applyTo(String source) {
        var place = pattern().matcher(source);
        var found = place.results().count();
        if (found != 1) {
            throw new AssertionError("\"%s\" cannot be planted: %s has these words %d times, not once: %s"
                    .formatted(name, file, found, original));
        }
        return place.reset().replaceFirst(Matcher.quoteReplacement(replacement));
    }

    private Pattern pattern() {
        return Pattern.compile(
                Arrays.stream(original.split("\\s+")).map(Pattern::quote).collect(Collectors.joining("\\s+")));
    }

    @Override
    public String toString() {
        return name;
    }
}

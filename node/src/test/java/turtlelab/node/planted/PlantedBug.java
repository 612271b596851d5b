package turtlelab.node.planted;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A mutation of one place in the production source, and the test that must detect it.
 * @param name a short description of the bug
 * @param file below {@code src/main/java/turtlelab/node}
 * @param words source text that occurs exactly once, ignoring line breaks
 * @param instead the text that replaces it
 */
record PlantedBug(String name, String file, String words, String instead, Judge judge) {

    /**
 * Returns the mutated source.
 */
    String plantedIn(String source) {
        var place = pattern().matcher(source);
        var found = place.results().count();
        if (found != 1) {
            throw new AssertionError(
                    "\"%s\" cannot be planted: %s has these words %d times, not once: %s"
                            .formatted(name, file, found, words));
        }
        return place.reset().replaceFirst(Matcher.quoteReplacement(instead));
    }

    private Pattern pattern() {
        return Pattern.compile(
                Arrays.stream(words.split("\\s+"))
                        .map(Pattern::quote)
                        .collect(Collectors.joining("\\s+")));
    }

    @Override
    public String toString() {
        return name;
    }
}

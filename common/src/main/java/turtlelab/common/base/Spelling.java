package turtlelab.common.base;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Suggestions for mistyped words. */
public final class Spelling {

    private Spelling() {}

    /** The nearest known word, if at most a third of its characters differ. */
    public static Optional<String> nearest(String typed, Collection<String> known) {
        var word = typed.toLowerCase(Locale.ROOT);
        return known.stream()
                .filter(it -> distance(word, it) <= Math.max(1, it.length() / 3))
                .min(Comparator.comparingInt(it -> distance(word, it)));
    }

    /** The Levenshtein distance between two words. */
    public static int distance(String one, String other) {
        int[] row = new int[other.length() + 1];
        for (int j = 0; j <= other.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int corner = row[0];
            row[0] = i;
            for (int j = 1; j <= other.length(); j++) {
                int same = one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1;
                int best = Math.min(corner + same, Math.min(row[j], row[j - 1]) + 1);
                corner = row[j];
                row[j] = best;
            }
        }
        return row[other.length()];
    }
}

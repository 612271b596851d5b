package turtlelab.labctl.cli;

import static java.util.Map.entry;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A source of suggestions for mistyped commands, and for command names from other tools.
 */
final class OtherWords {

    private static final Map<String, String> VERBS =
            Map.ofEntries(
                    entry("list ls ps nodes info show health", "status"),
                    entry("create run launch raise boot begin", "up"),
                    entry("destroy delete rm clean teardown", "down"),
                    entry("log tail", "logs"),
                    entry("crash", "kill"),
                    entry("halt shutdown quit", "stop"),
                    entry("suspend freeze", "pause"),
                    entry("unpause continue thaw", "resume"),
                    entry("ssh shell sh bash attach", "exec"),
                    entry("conf settings env", "config"),
                    entry("check diagnose", "doctor"),
                    entry("grow scale", "add"),
                    entry("benchmark perf", "bench"),
                    entry("get put del watch txn lease endpoint alarm compaction defrag", "ctl"),
                    entry("member members snapshot cluster-health auth user role", "ctl"));

    private OtherWords() {}

    /**
 * The command to suggest for an unknown one; empty if none is close.
 */
    static Optional<String> nearest(String word, Collection<String> verbs) {
        return VERBS.entrySet().stream()
                .filter(it -> List.of(it.getKey().split(" ", -1)).contains(word))
                .map(Map.Entry::getValue)
                .filter(verbs::contains)
                .findFirst()
                .map(verb -> verb.equals(CtlCommand.NAME) ? verb + " " + word : verb)
                .or(() -> verbs.stream().filter(verb -> isSlipOf(word, verb)).findFirst());
    }

    /** The same letters in another order, or one letter too many, too few or wrong. */
    private static boolean isSlipOf(String word, String verb) {
        return sorted(word).equals(sorted(verb)) || isOneLetterApart(word, verb);
    }

    private static String sorted(String word) {
        var letters = word.toCharArray();
        Arrays.sort(letters);
        return new String(letters);
    }

    private static boolean isOneLetterApart(String a, String b) {
        int same = 0;
        while (same < Math.min(a.length(), b.length()) && a.charAt(same) == b.charAt(same)) {
            same++;
        }
        var restOfA = a.substring(same);
        var restOfB = b.substring(same);
        return withoutFirst(restOfA).equals(restOfB)
                || withoutFirst(restOfB).equals(restOfA)
                || withoutFirst(restOfA).equals(withoutFirst(restOfB));
    }

    private static String withoutFirst(String text) {
        return text.isEmpty() ? text : text.substring(1);
    }
}

package turtlelab.classroom.lesson.check;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A command of the learner.
 *
 * @param words those behind {@code labctl}; those of etcdctl begin with {@code ctl}
 * @param said what it printed
 * @param at the one node that it was sent to; empty when it could choose
 */
public record Call(List<String> words, int exit, String said, String at) {
    /** Of a moment at which somebody only looked. */
    public static final Call NONE = new Call(List.of(), 0, "", "");

    private static final Set<String> WRITES = Set.of("put", "set", "mk", "del", "rm", "txn");
    private static final Pattern MISTYPED = Pattern.compile("unknown flag|command needs|Usage:");

    /** The words of a command up to where keys may stand, which can be called anything. */
    public static List<String> beforeKeys(List<String> words) {
        return words.stream().takeWhile(it -> !it.equals("get") && !WRITES.contains(it)).toList();
    }

    /** Whether these words are among its own, in this order. */
    boolean has(String wanted) {
        var left = new ArrayDeque<>(List.of(wanted.split("[ =]+", -1)));
        for (var word : words) {
            for (var part : word.split("=", 2)) {
                if (part.equals(left.peek())) {
                    left.remove();
                }
            }
        }
        return left.isEmpty();
    }

    /** Whether it asked a cluster to write; one that was mistyped has asked nobody. */
    boolean isWrite() {
        return WRITES.stream().anyMatch(verb -> has("ctl " + verb))
                && !MISTYPED.matcher(said).find();
    }

    /** What it said, as one line: terminals of other widths break it elsewhere. */
    String unwrapped() {
        return said.replaceAll("\\s+", " ");
    }

    boolean isSerializable() {
        return has("--consistency s");
    }

    boolean answered(String value) {
        return exit == 0 && said.lines().anyMatch(value::equals);
    }
}

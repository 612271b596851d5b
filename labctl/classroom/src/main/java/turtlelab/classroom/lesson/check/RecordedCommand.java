package turtlelab.classroom.lesson.check;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.command.CommandEffect;
import turtlelab.classroom.command.ParsedCommand;

/**
 * A command that the participant ran.
 *
 * @param words labctl's arguments; etcdctl commands begin with {@code ctl}
 * @param said its output
 * @param at its only endpoint; empty if it had several
 */
public record RecordedCommand(List<String> words, int exit, String said, String at) {
    /** The placeholder for an observation without a command. */
    public static final RecordedCommand NONE = new RecordedCommand(List.of(), 0, "", "");

    private static final List<String> ANSWER = List.of("lesson", "answer");

    /** Whether it contains these arguments, in this order. */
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

    /** Whether it sent a write; a usage error sends nothing. */
    boolean isWrite() {
        var command = ParsedCommand.ofRecorded(words);
        return command.effect() == CommandEffect.WRITES_KEYS && !command.isUsageError(exit);
    }

    /** Returns the output as one line, since wrapping depends on the terminal width. */
    String unwrapped() {
        return said.replaceAll("\\s+", " ");
    }

    boolean isSerializable() {
        return has("--consistency s");
    }

    boolean returned(String value) {
        return exit == 0 && said.lines().anyMatch(value::equals);
    }

    /** Records the participant's answer to a step's question. */
    public static RecordedCommand answering(String text) {
        return new RecordedCommand(ANSWER, 0, text.strip(), "");
    }

    Optional<String> answer() {
        return words.equals(ANSWER) ? Optional.of(said) : Optional.empty();
    }
}

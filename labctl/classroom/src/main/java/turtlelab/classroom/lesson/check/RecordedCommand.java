package turtlelab.classroom.lesson.check;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.command.CommandEffect;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.labctl.fault.model.FaultKind;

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

    /** Whether labctl has done in one command what an operator does with several of etcdctl or etcdutl. */
    boolean isShortcut() {
        var command = ParsedCommand.ofRecorded(words);
        if (exit != 0 || command.isEtcdctl()) {
            return false;
        }
        return switch (command.effect()) {
            case CHANGES_MEMBERS -> true;
            case CHANGES_PROCESSES -> command.flags().containsKey("from");
            case CHANGES_FAULTS -> command.name().equals("labctl fault heal") && namesDamage(command.operands());
            default -> false;
        };
    }

    /** Healing such a fault replaces the member. */
    private static boolean namesDamage(List<String> operands) {
        return Stream.of(FaultKind.values())
                .anyMatch(it -> it.effect() == FaultKind.Effect.DAMAGE && operands.contains(it.toString()));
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

package turtlelab.classroom.console;

import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import turtlelab.classroom.command.ParsedCommand;

/** What stands between an allowed command and its run, such as the limits of a hosted seat. */
public interface CommandGate {
    /** No limits. */
    CommandGate OPEN = (_, _, command) -> command.getAsInt();

    /**
     * Runs the command, and returns its exit code.
     *
     * @param startsNodes whether it keeps the machine busy for a while
     */
    int pass(ParsedCommand parsed, boolean startsNodes, IntSupplier command) throws InterruptedException;

    /** Throws a refusal if no further file may be written. */
    default void requireSpace() {}

    /** The arguments of labctl that start what the class does after this lesson; empty outside an agenda. */
    default Optional<List<String>> findNextOnAgenda(String lesson) {
        return Optional.empty();
    }
}

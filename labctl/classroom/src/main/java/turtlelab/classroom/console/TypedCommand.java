package turtlelab.classroom.console;

import java.util.List;
import java.util.Map;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.command.RefusedLineException;

/**
 * One command of the command box, with its pipes and redirections. Nothing in it has passed the allow list yet.
 *
 * @param text as it was typed, without the lines of its input, which may be a password
 * @param variables those that were set for this command alone
 * @param stages the words of each program in the pipeline
 * @param input the text of a here-document, or of the lines that followed
 * @param redirects the file after each of {@code <}, {@code >} and {@code >>}; {@code 2>&1} has an empty one
 */
public record TypedCommand(
        String text,
        Map<String, String> variables,
        List<List<String>> stages,
        String input,
        Map<String, String> redirects,
        boolean isTimed,
        Ending ending) {

    /** When the next command starts. */
    public enum Ending {
        /** After {@code &&} or a line break: once this one has succeeded. */
        ON_SUCCESS,
        /** After a semicolon: once this one has ended. */
        ALWAYS,
        /** After {@code &}: at once. */
        BACKGROUND
    }

    /** A stage's words as the allow list takes them: labctl's arguments, or a client's name and arguments. */
    public static List<String> toArgs(List<String> words) {
        var program = words.getFirst();
        if (!program.equals("labctl") && !ParsedCommand.CLIENTS.contains(program)) {
            throw new RefusedLineException("'%s' is not a command of this box: `help` lists them".formatted(program));
        }
        var complete = words.size() == 1 ? List.of(program, "help") : words;
        return program.equals("labctl") ? complete.subList(1, complete.size()) : complete;
    }
}

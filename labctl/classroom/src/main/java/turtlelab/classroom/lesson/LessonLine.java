package turtlelab.classroom.lesson;

import java.util.List;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.check.Clauses;

/** A line of a solution or a lab setup. It is never passed to a shell. */
public sealed interface LessonLine {
    /**
     * A command.
     *
     * @param args labctl's arguments, or a client program's name and arguments
     * @param input its standard input
     */
    record Run(List<String> args, boolean fails, String input) implements LessonLine {

        public String command() {
            return args.getFirst();
        }
    }

    /** A wait until the cluster reaches a state. */
    record Until(Clauses state) implements LessonLine {}

    /** A client command that keeps running, at most as long as its lab. */
    record Background(Run run) implements LessonLine {}

    /** A command whose duration is printed. */
    record Timed(Run run) implements LessonLine {}

    /** A GET of a node's URL, of which the lines with this text are printed. */
    record HttpGet(String url, String filter) implements LessonLine {}

    /** An answer to the step's question. */
    record Answer(String text) implements LessonLine {}

    /** An operation on a node or a key. */
    record Operation(LabOperation kind, String subject, int times) implements LessonLine {}

    /** What it waits for. */
    default Stream<Clauses> clauses() {
        return this instanceof Until(var state) ? Stream.of(state) : Stream.of();
    }
}

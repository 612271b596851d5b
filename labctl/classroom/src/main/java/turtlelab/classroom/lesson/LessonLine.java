package turtlelab.classroom.lesson;

import java.util.List;
import turtlelab.classroom.lesson.check.Clauses;

/** A line of a solution or a lab setup. It is never passed to a shell. */
public sealed interface LessonLine {
    /**
     * A labctl command.
     *
     * @param args its arguments
     * @param input its standard input
     */
    record Run(List<String> args, boolean fails, String input) implements LessonLine {
        public String command() {
            return args.getFirst();
        }
    }

    /** A wait until the cluster reaches a state. */
    record Until(Clauses state) implements LessonLine {}
}

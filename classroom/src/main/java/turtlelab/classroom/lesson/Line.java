package turtlelab.classroom.lesson;

import java.util.List;
import turtlelab.classroom.lesson.check.Clauses;

/**
 * A line of a solution or a lab setup. It is never passed to a shell.
 */
public sealed interface Line {
    /**
 * A labctl command.
 * @param words its arguments
 * @param input its standard input
 */
    record Run(List<String> words, boolean fails, String input) implements Line {
        public String verb() {
            return words.getFirst();
        }
    }

    /**
 * A wait until the cluster reaches a state.
 */
    record Until(Clauses state) implements Line {}
}

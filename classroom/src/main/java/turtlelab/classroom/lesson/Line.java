package turtlelab.classroom.lesson;

import java.util.List;
import turtlelab.classroom.lesson.check.Clauses;

/** A line of a solution or of a start state. No shell ever sees one. */
public sealed interface Line {
    /**
     * A command of labctl.
     *
     * @param words those behind {@code labctl}
     * @param input what it reads
     */
    record Run(List<String> words, boolean fails, String input) implements Line {
        public String verb() {
            return words.getFirst();
        }
    }

    /** A wait until the cluster is so. */
    record Until(Clauses state) implements Line {}
}

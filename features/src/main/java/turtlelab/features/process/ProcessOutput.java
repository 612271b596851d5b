package turtlelab.features.process;

import java.util.Optional;

/** A view of a program's output from some point on; it grows while the program writes. */
public interface ProcessOutput {
    int SHOWN_CHARACTERS = 2000;

    String text();

    /** The limit that made a part of this output be dropped; empty if the output is complete. */
    Optional<String> exceededLimit();

    /** A failure that shows the end of this output. */
    default AssertionError failure(String problem) {
        var text = text();
        var end = text.substring(Math.max(0, text.length() - SHOWN_CHARACTERS));
        return new AssertionError(problem + (end.isBlank() ? "; it printed nothing" : "; it printed:\n" + end));
    }
}

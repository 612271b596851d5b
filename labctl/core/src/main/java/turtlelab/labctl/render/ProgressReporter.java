package turtlelab.labctl.render;

import java.util.function.Consumer;

/** A display of each node's progress. Thread-safe. */
public interface ProgressReporter extends AutoCloseable {

    /** Reports that the node has reached this stage, a word or two. */
    void stage(String node, String stage);

    /** Prints a message on its own line. */
    void note(String text);

    /** No more stages will come. */
    @Override
    void close();

    /** A reporter that prints nothing. */
    static ProgressReporter silent() {
        return ofNotes(_ -> {});
    }

    /** A reporter that passes on the messages, and shows no stages. */
    static ProgressReporter ofNotes(Consumer<String> notes) {
        return new ProgressReporter() {
            @Override
            public void stage(String node, String stage) {}

            @Override
            public void note(String text) {
                notes.accept(text);
            }

            @Override
            public void close() {}
        };
    }
}

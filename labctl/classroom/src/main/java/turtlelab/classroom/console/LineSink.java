package turtlelab.classroom.console;

/** A receiver of a command's output, line by line. The filters of a pipeline are chained sinks. */
interface LineSink {
    void accept(String line);

    /** Ends the output, and returns false if a filter has failed, as grep does without a match. */
    default boolean finish() {
        return true;
    }
}

package turtlelab.features.process;

/** The output of a process from an offset on; it grows while the process writes. */
public final class ProcessOutput {
    private static final int SHOWN_CHARACTERS = 2000;

    private final OutputTail tail;
    private final long offset;

    ProcessOutput(OutputTail tail, long offset) {
        this.tail = tail;
        this.offset = offset;
    }

    public String text() {
        return tail.textFrom(offset);
    }

    /** Whether its beginning has been dropped. */
    public boolean isTruncated() {
        return tail.size() - offset > OutputTail.MAX_BYTES;
    }

    /** A failure that shows the end of this output. */
    public AssertionError failure(String problem) {
        var text = text();
        var end = text.substring(Math.max(0, text.length() - SHOWN_CHARACTERS));
        return new AssertionError(problem + (end.isBlank() ? "; it printed nothing" : "; it printed:\n" + end));
    }
}

package turtlelab.common.base;

import java.io.InputStream;
import java.io.PrintStream;

/** A program's standard streams: stdout is for results, stderr for progress and errors. */
public record StdStreams(InputStream in, PrintStream out, PrintStream err) {

    /** The streams of this process. */
    public static StdStreams ofProcess() {
        return new StdStreams(System.in, System.out, System.err);
    }

    /** Whether these are the process's own, so that a child may simply inherit them. */
    public boolean areInheritable() {
        return equals(ofProcess());
    }
}

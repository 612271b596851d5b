package turtlelab.common.base;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import turtlelab.common.host.HostTerminal;

/**
 * A program's standard streams: stdout is for results, stderr for progress and errors.
 *
 * @param isErrSeparate whether stderr goes to a reader of its own: not to a terminal, and not where
 *     stdout goes
 */
public record StdStreams(InputStream in, PrintStream out, PrintStream err, BooleanSupplier isErrSeparate) {
    public StdStreams(InputStream in, PrintStream out, PrintStream err) {
        this(in, out, err, () -> !out.equals(err));
    }

    /** The streams of this process. */
    public static StdStreams ofProcess() {
        return new StdStreams(System.in, System.out, System.err, HostTerminal::isErrSeparate);
    }

    /** Returns a copy whose output passes through these filters. */
    public StdStreams wrap(UnaryOperator<PrintStream> filter) {
        return new StdStreams(in, filter.apply(out), filter.apply(err), isErrSeparate);
    }

    /** Whether these are the process's own, so that a child may simply inherit them. */
    public boolean areInheritable() {
        return in.equals(System.in) && out.equals(System.out) && err.equals(System.err);
    }
}

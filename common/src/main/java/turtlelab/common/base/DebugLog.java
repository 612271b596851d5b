package turtlelab.common.base;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The diagnostics of a labctl process: a trace for {@code --debug}, and the failures that a server keeps. Both are off
 * until they get a sink, which is responsible for removing secrets. Unlike a logging framework, this class adds nothing
 * to the start of a short command. Thread-safe.
 */
public final class DebugLog {
    private static volatile @Nullable Consumer<String> traceSink;
    private static volatile @Nullable Consumer<String> failureSink;

    private DebugLog() {}

    /** Sends the trace there from now on; {@code null} turns it off. */
    public static void setTraceSink(@Nullable Consumer<String> sink) {
        traceSink = sink;
    }

    /** The same for unexpected failures. */
    public static void setFailureSink(@Nullable Consumer<String> sink) {
        failureSink = sink;
    }

    /** Callers ask this first, so that they build no message that nobody reads. */
    public static boolean isOn() {
        return traceSink != null;
    }

    public static void trace(String message) {
        var sink = traceSink;
        if (sink != null) {
            sink.accept(message);
        }
    }

    /** Traces a failure that the caller handles, with its causes. */
    public static void trace(String what, Throwable failure) {
        if (isOn()) {
            trace(describe(what, failure));
        }
    }

    /** Traces a child process. Its variables are left out, since they hold most of the secrets. */
    public static void traceCommand(List<String> args) {
        if (isOn()) {
            trace("run " + String.join(" ", args));
        }
    }

    /** Records a failure that should not have happened, in the trace and in the log of a server. */
    public static void recordFailure(String what, Throwable failure) {
        trace(what, failure);
        var sink = failureSink;
        if (sink != null) {
            sink.accept(describe(what, failure));
        }
    }

    private static String describe(String what, Throwable failure) {
        var text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return what + ": " + text.toString().stripTrailing();
    }
}

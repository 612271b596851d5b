package turtlelab.labctl.check;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import turtlelab.labctl.fault.event.ProcessEvent;
import turtlelab.labctl.lab.LogCursor;

/** A reader of the log of a node of either engine, which tells crashes from exits that something asked for. */
final class CrashDetector {

    private static final Pattern PANIC = Pattern.compile(
            "^panic: |^fatal error: |panic serving|\"level\":\"panic\"|^Exception in thread|internal error");
    private static final Pattern STOP =
            Pattern.compile("stopped gracefully|shutdown timed out|received terminated signal|received signal;"
                    + " shutting down|member has been permanently removed|removed self from cluster");
    private static final int EXCERPT_LINES = 5;

    private final Supplier<List<String>> tail;
    private LogCursor cursor;

    /** Skips what the log has now. */
    CrashDetector(Supplier<List<String>> tail) {
        this.tail = tail;
        this.cursor = LogCursor.after(tail.get());
    }

    /** The lines that show why the node has exited, if it has crashed. A panic is a crash under any fault. */
    Optional<List<String>> findCrash(ProcessEvent.Explanation explanation) {
        var part = next();
        boolean isExcused = switch (explanation) {
            case FAULT, UNOBSERVABLE -> true;
            case HEALING, NONE -> part.showsOrderlyStop();
        };
        return part.panic().or(() -> isExcused ? Optional.empty() : Optional.of(part.end()));
    }

    /** A panic that did not end the process, or ended one that no poll saw. */
    Optional<List<String>> findPanic() {
        return next().panic();
    }

    /** The lines of a part of the log. */
    private record Part(List<String> lines) {

        /** The first lines of a panic or an internal error. */
        Optional<List<String>> panic() {
            var from = lines.stream().dropWhile(PANIC.asPredicate().negate());
            return Optional.of(from.limit(EXCERPT_LINES).toList()).filter(it -> !it.isEmpty());
        }

        /** Whether the node got SIGTERM, or was removed from the cluster. */
        boolean showsOrderlyStop() {
            return lines.stream().anyMatch(STOP.asPredicate());
        }

        List<String> end() {
            return lines.subList(Math.max(0, lines.size() - EXCERPT_LINES), lines.size());
        }
    }

    /** The lines since the previous call, as far as the tail reaches. */
    private Part next() {
        var lines = tail.get();
        var part = new Part(cursor.newLines(lines));
        if (!lines.isEmpty()) {
            cursor = LogCursor.after(lines);
        }
        return part;
    }
}

package turtlelab.features.steps;

import java.time.Duration;
import org.hamcrest.Matcher;
import turtlelab.features.base.Waits;
import turtlelab.features.process.ProcessGroup;

/** Checks of a command's exit code and output. A failure shows the end of the output. */
final class ProcessChecks {
    private static final int SHOWN_CHARACTERS = 2000;

    private ProcessChecks() {}

    static void exitCode(ProcessGroup process, Duration limit, Matcher<Integer> expected) {
        int code = process.await(limit).orElseThrow(() -> failure(process, "it is still running"));
        if (!expected.matches(code)) {
            throw failure(
                    process,
                    "expected an exit code that %s, but it was %d".formatted(expected, code));
        }
    }

    static void isRunning(ProcessGroup process) {
        var code = process.await(Duration.ZERO);
        if (code.isPresent()) {
            throw failure(process, "it has exited with " + code.getAsInt());
        }
    }

    static void prints(ProcessGroup process, Duration limit, String text) {
        if (!Waits.until(limit, () -> process.output().contains(text))) {
            throw failure(process, "the output does not contain \"%s\"".formatted(text));
        }
    }

    static void hasNotPrinted(ProcessGroup process, String text) {
        if (process.output().contains(text)) {
            throw failure(process, "the output contains \"%s\"".formatted(text));
        }
        if (process.isOutputTruncated()) {
            throw failure(process, "the output exceeds 1 MiB, so not all of it was searched");
        }
    }

    private static AssertionError failure(ProcessGroup process, String problem) {
        var output = process.output();
        var end = output.substring(Math.max(0, output.length() - SHOWN_CHARACTERS));
        return new AssertionError(
                problem + (end.isBlank() ? "; it printed nothing" : "; it printed:\n" + end));
    }
}

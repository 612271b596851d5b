package turtlelab.features.steps;

import java.time.Duration;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.hamcrest.Matcher;
import turtlelab.features.base.Waits;
import turtlelab.features.process.ProcessGroup;
import turtlelab.features.process.ProcessOutput;

/** Checks of a command's exit code and output. A failure shows the end of the output. */
final class ProcessChecks {
    private ProcessChecks() {}

    static void exitCode(ProcessGroup process, Duration limit, Matcher<Integer> expected) {
        var output = process.outputView();
        Waits.inTime(limit, () -> {
            int code = process.await(limit).orElseThrow(() -> output.failure("it is still running"));
            if (!expected.matches(code)) {
                throw output.failure("expected an exit code that %s, but it was %d".formatted(expected, code));
            }
        });
    }

    static void isRunning(ProcessGroup process) {
        isRunning(process.await(Duration.ZERO), process.outputView());
    }

    static void isRunning(OptionalInt code, ProcessOutput output) {
        if (code.isPresent()) {
            throw output.failure("it has exited with " + code.getAsInt());
        }
    }

    /** Waits for the text, but no longer than the output can still grow. */
    static void prints(ProcessOutput output, BooleanSupplier hasEnded, Duration limit, String text, int times) {
        if (text.isEmpty() || times < 1) {
            throw new IllegalArgumentException("this step would always pass: name a text, at least once");
        }
        var literal = Pattern.compile(text, Pattern.LITERAL);
        await(
                output,
                hasEnded,
                limit,
                it -> literal.matcher(it).results().limit(times).count() == times,
                "the output does not contain \"%s\"%s".formatted(text, times == 1 ? "" : " " + times + " times"));
    }

    static void printsMatch(ProcessOutput output, BooleanSupplier hasEnded, Duration limit, String regex) {
        var isMatch = Pattern.compile(regex).asPredicate();
        await(output, hasEnded, limit, it -> it.lines().anyMatch(isMatch), "no line matches " + regex);
    }

    private static void await(
            ProcessOutput output, BooleanSupplier hasEnded, Duration limit, Predicate<String> wanted, String problem) {
        Waits.inTime(limit, () -> {
            var _ = Waits.until(limit, () -> wanted.test(output.text()) || hasEnded.getAsBoolean());
            if (!wanted.test(output.text())) {
                throw output.failure(
                        problem + (!limit.isZero() && hasEnded.getAsBoolean() ? ", and it has exited" : ""));
            }
        });
    }

    /** Fails if the text is in the output, or appears during this time. */
    static void doesNotPrint(ProcessOutput output, Duration length, String text) {
        if (Waits.until(length, () -> output.text().contains(text))) {
            throw output.failure("the output contains \"%s\"".formatted(text));
        }
        var limit = output.exceededLimit();
        if (limit.isPresent()) {
            throw output.failure("the output exceeds %s, so not all of it was searched".formatted(limit.get()));
        }
    }
}

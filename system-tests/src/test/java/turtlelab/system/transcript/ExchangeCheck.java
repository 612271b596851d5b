package turtlelab.system.transcript;

import java.io.IOException;
import java.time.Duration;
import turtlelab.system.transcript.ManualPage.Exchange;

/**
 * A check that one command of a page prints what the page shows, or succeeds if the page shows nothing.
 *
 * @param timeout the time after which the shell ends a command
 */
record ExchangeCheck(ManualPage page, Exchange exchange, Duration timeout) {

    ExpectedOutput expectedOutput() {
        return new ExpectedOutput(exchange.expected());
    }

    void runIn(IsolatedShell shell) throws IOException {
        verify(shell.run("{ " + exchange.command() + "\n} </dev/null"));
    }

    void verify(IsolatedShell.Result result) {
        var expected = expectedOutput();
        boolean isRight = expected.isUnspecified() ? result.succeeded() : expected.matches(result.text());
        if (result.code().isEmpty() || !isRight) {
            var shown = expected.isUnspecified() ? "[exit code 0]" : String.join("\n", expected.lines());
            throw new AssertionError(
                    "%s%n-- expected%n%s%n-- said%n%s".formatted(page.locationOf(exchange), shown, explain(result)));
        }
    }

    private String explain(IsolatedShell.Result result) {
        return result.code().isPresent()
                ? result.toString()
                : result + "[it had not ended after %d s]".formatted(timeout.toSeconds());
    }
}

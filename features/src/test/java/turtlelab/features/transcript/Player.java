package turtlelab.features.transcript;

import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import turtlelab.features.stage.Patience;
import turtlelab.features.transcript.Page.Exchange;

/**
 * A runner that executes a manual page in one shell in the project directory, as a new user would. The page must leave no process, lab or file behind.
 * @param scratch the directory for the output of background jobs
 */
record Player(Path project, Path scratch) {

    private static final Duration LIMIT = Patience.ofSeconds(120);

    /**
 * The inherited variables: where Java and containers are, and tuning for short-lived processes.
 */
    private static final Set<String> KEPT =
            Set.of(
                    "HOME",
                    "USER",
                    "JAVA_HOME",
                    "TURTLE_JAVA_HOME",
                    "TURTLED_BRIEF",
                    "LAB_CONTAINERS",
                    "CONTAINERS_STORAGE_CONF",
                    "DOCKER_HOST");

    void play(Page page) throws IOException {
        var checkout = new Checkout(project);
        assertThat(project.resolve(".lab")).as("a lab is raised here: labctl down").doesNotExist();
        var before = checkout.extras();
        try {
            type(page);
        } catch (AssertionError | IOException e) {
            clear();
            throw e;
        }
        var left = checkout.extras();
        left.removeAll(before);
        if (!left.isEmpty()) clear();
        assertThat(left).as("files that %s leaves behind", page.name()).isEmpty();
    }

    private void type(Page page) throws IOException {
        try (var terminal = Terminal.strict(project, environment(), LIMIT)) {
            for (var exchange : page.exchanges()) {
                var lacking = exchange.need().flatMap(need -> need.lacking(System.getenv()));
                if (lacking.isEmpty()) {
                    type(page, exchange, terminal);
                } else {
                    System.err.printf("skipped: %s: %s%n", place(page, exchange), lacking.get());
                }
            }
            assertThat(terminal.leave()).as("what %s leaves behind", page.name()).isEmpty();
        }
    }

    private void type(Page page, Exchange exchange, Terminal terminal) throws IOException {
        var shown = new Shown(exchange.shown());
        var answer =
                Behind.isMeantBy(exchange.command())
                        ? new Behind(scratch).type(exchange.command(), shown, terminal)
                        : terminal.type("{ " + exchange.command() + "\n} </dev/null");
        boolean isRight = shown.saysNothing() ? answer.isGood() : shown.isSaidBy(answer.text());
        if (answer.code().isEmpty() || !isRight) {
            fail(
                    "%s%n-- expected%n%s%n-- said%n%s",
                    place(page, exchange), expected(shown), explained(answer));
        }
    }

    private static String place(Page page, Exchange exchange) {
        return "%s:%d: $ %s".formatted(page.name(), exchange.line(), exchange.command());
    }

    private static String expected(Shown shown) {
        return shown.saysNothing() ? "[exit code 0]" : String.join("\n", shown.lines());
    }

    private static String explained(Terminal.Answer answer) {
        return answer.code().isPresent()
                ? answer.toString()
                : answer + "[it had not ended after %d s]".formatted(LIMIT.toSeconds());
    }

    private Map<String, String> environment() {
        var environment = new HashMap<>(System.getenv());
        environment.keySet().retainAll(KEPT);
        var path = requireNonNullElse(System.getenv("PATH"), "/usr/bin:/bin");
        var ours = project.resolve("labctl/bin") + File.pathSeparator + project.resolve("node/bin");
        environment.put("PATH", ours + File.pathSeparator + path);
        environment.put("LANG", "C.UTF-8");
        return environment;
    }

    /**
 * Removes any lab that is still recorded; all processes have exited with their shell.
 */
    private void clear() throws IOException {
        if (Files.exists(project.resolve(".lab"))) {
            try (var terminal = Terminal.strict(project, environment(), LIMIT)) {
                System.err.print(terminal.type("labctl down"));
            }
        }
    }
}

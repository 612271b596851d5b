package turtlelab.system.transcript;

import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import turtlelab.common.base.TestTimeouts;
import turtlelab.drivers.exec.FileTree;
import turtlelab.system.transcript.ManualPage.Exchange;

/**
 * A runner that executes a manual page in one shell in the project directory, as a new user would.
 * The page must leave no process, lab or file behind.
 *
 * @param scratch the directory for the output of background jobs
 */
record ManualRunner(Path project, Path scratch) {

    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(120);

    /** The inherited variables: where Java, installed tools and containers are. */
    private static final Set<String> INHERITED_VARIABLES = Set.of(
            "HOME",
            "USER",
            "JAVA_HOME",
            "TURTLE_JAVA_HOME",
            "XDG_CACHE_HOME",
            "LAB_CONTAINERS",
            "CONTAINERS_STORAGE_CONF",
            "DOCKER_HOST");

    void run(ManualPage page) throws IOException {
        var checkout = new GitCheckout(project);
        assertThat(project.resolve(".lab"))
                .as("a lab is raised here: labctl down")
                .doesNotExist();
        var before = checkout.extras();
        try {
            execute(page);
        } catch (AssertionError | IOException e) {
            clear();
            throw e;
        }
        var left = checkout.extras();
        left.removeAll(before);
        if (!left.isEmpty()) clear();
        assertThat(left).as("files that %s leaves behind", page.name()).isEmpty();
    }

    private void execute(ManualPage page) throws IOException {
        var environment = environment();
        var commands = page.exchanges().stream().map(Exchange::command).toList();
        var named = NamedReleases.in(String.join("\n", commands));
        var programs = scratch.resolve("programs");
        if (!named.releases().isEmpty()) {
            named.isolate(environment, programs);
        }
        try (var isolatedShell = IsolatedShell.strict(project, environment, TIMEOUT)) {
            for (var exchange : page.exchanges()) {
                var lacking = exchange.requirement().flatMap(requirement -> requirement.unmetReason(System.getenv()));
                if (lacking.isEmpty()) {
                    execute(page, exchange, isolatedShell);
                } else {
                    System.err.printf("skipped: %s: %s%n", page.locationOf(exchange), lacking.get());
                }
            }
            assertThat(isolatedShell.exit())
                    .as("what %s leaves behind", page.name())
                    .isEmpty();
        } finally {
            FileTree.remove(programs); // JUnit would warn of each link
        }
    }

    private void execute(ManualPage page, Exchange exchange, IsolatedShell isolatedShell) throws IOException {
        var check = new ExchangeCheck(page, exchange, TIMEOUT);
        if (BackgroundJob.isBackground(exchange.command())) {
            check.verify(new BackgroundJob(scratch).run(exchange.command(), check.expectedOutput(), isolatedShell));
        } else {
            check.runIn(isolatedShell);
        }
    }

    private Map<String, String> environment() {
        var environment = new HashMap<>(System.getenv());
        environment.keySet().retainAll(INHERITED_VARIABLES);
        var path = requireNonNullElse(System.getenv("PATH"), "/usr/bin:/bin");
        var ours = project.resolve("labctl/bin") + File.pathSeparator + project.resolve("node/bin");
        environment.put("PATH", ours + File.pathSeparator + path);
        environment.put("LANG", "C.UTF-8");
        return environment;
    }

    /** Removes any lab that is still recorded; all processes have exited with their shell. */
    private void clear() throws IOException {
        if (Files.exists(project.resolve(".lab"))) {
            try (var isolatedShell = IsolatedShell.strict(project, environment(), TIMEOUT)) {
                System.err.print(isolatedShell.run("labctl down"));
            }
        }
    }
}

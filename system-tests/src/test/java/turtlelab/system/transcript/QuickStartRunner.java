package turtlelab.system.transcript;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import turtlelab.common.base.TestTimeouts;

/**
 * A program that runs the README's quick start, which is its section of experiments, on a host without namespaces,
 * such as a Mac. {@code .ci/local-lab} starts it from source with only labctl's jar, so neither it nor the classes
 * that it uses may need a test library.
 */
final class QuickStartRunner {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(300);
    private static final Pattern SECTION = Pattern.compile("(?ms)^## Experiment with etcdctl$.*?(?=^## |\\z)");

    private QuickStartRunner() {}

    /** The argument is the path of the README. */
    public static void main(String[] args) throws IOException {
        run(Files.readString(Path.of(args[0])), Path.of("."));
    }

    static void run(String readme, Path folder) throws IOException {
        var section = SECTION.matcher(readme);
        var page = ManualPage.of("Quick start", section.find() ? section.group() : "");
        if (page.exchanges().isEmpty()) {
            throw new AssertionError("the README has no quick start");
        }
        try (var shell = IsolatedShell.withoutNamespaces(folder, TIMEOUT)) {
            for (var exchange : page.exchanges()) {
                System.out.println("$ " + exchange.command());
                new ExchangeCheck(page, exchange, TIMEOUT).runIn(shell);
            }
        }
    }
}

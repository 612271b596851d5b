package turtlelab.labctl.cli.test;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import turtlelab.labctl.cli.support.DurationConverter;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.scenario.TestPlan;

/** The options of {@code labctl test} for a program that has no feature yet. */
final class ProgramOptions {
    private static final long DEFAULT_LIMIT = 60;

    /** Shows the repetition of a request that is sent every ten seconds. */
    private static final long DEFAULT_SETTLING_TIME = 12;

    private static final long MAX_SECONDS = 3600;

    @Option(
            names = "--program",
            paramLabel = "COMMAND",
            description = "Learn how this program uses etcd, write a feature with the outages that apply, and run it."
                    + " The shell command finds the cluster in ETCDCTL_ENDPOINTS.")
    private @Nullable String command;

    @Option(
            names = "--auth",
            description = "Turn authentication on for the program, which gets root's login in ETCDCTL_USER.")
    private boolean auth;

    @Option(names = "--restart", description = "Restart the program whenever it exits, as a service manager would.")
    private boolean restart;

    @Option(
            names = "--within",
            paramLabel = "DURATION",
            converter = DurationConverter.WholeSeconds.class,
            description = "The program's time for each recovery (default: " + DEFAULT_LIMIT + "s).")
    private @Nullable Long limit;

    @Option(
            names = "--settle",
            paramLabel = "DURATION",
            converter = DurationConverter.WholeSeconds.class,
            description = "Stop learning when the program has begun no new use of etcd for this long (default: "
                    + DEFAULT_SETTLING_TIME + "s).")
    private @Nullable Long settlingTime;

    Optional<TestPlan.Program> resolve(TestPlan.Selection selection) {
        if (command == null) {
            if (auth || restart || limit != null || settlingTime != null) {
                throw OptionValues.invalid(
                        "--auth, --restart, --within and --settle belong to --program: a feature has steps for them");
            }
            return Optional.empty();
        }
        if (command.isBlank()) {
            throw OptionValues.invalid(
                    "--program is empty: give the command that starts the program, as in --program ./app");
        }
        if (!selection.features().isEmpty()) {
            throw OptionValues.invalid(
                    "--program writes its own feature: leave out the files, and quote a command that has arguments");
        }
        return Optional.of(new TestPlan.Program(
                command,
                auth,
                restart,
                toDuration("--within", Objects.requireNonNullElse(limit, DEFAULT_LIMIT)),
                toDuration("--settle", Objects.requireNonNullElse(settlingTime, DEFAULT_SETTLING_TIME))));
    }

    private static Duration toDuration(String option, long seconds) {
        if (seconds < 1 || seconds > MAX_SECONDS) {
            throw OptionValues.invalid("%s %ds: use 1s to 1h".formatted(option, seconds));
        }
        return Duration.ofSeconds(seconds);
    }
}

package turtlelab.labctl.cli.support;

import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;

/** The {@code --timeout} option of a command. */
public final class TimeoutOption {

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "Give up after this long (default: 60s; on machines 4m).")
    private Optional<Duration> limit = Optional.empty();

    public Duration limit(LiveLab lab) {
        return limit.orElseGet(() -> LabProvider.defaultTimeout(lab));
    }
}

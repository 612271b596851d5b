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
            paramLabel = "SECONDS",
            description = "Give up after this many seconds (default: 60; on machines 240).")
    private Optional<Integer> seconds = Optional.empty();

    public Duration limit(LiveLab lab) {
        return seconds.map(Duration::ofSeconds).orElseGet(() -> LabProvider.defaultTimeout(lab));
    }
}

package turtlelab.labctl.cli.certs;

import java.time.Duration;
import picocli.CommandLine.Option;
import turtlelab.labctl.cert.LabCa;
import turtlelab.labctl.cli.support.OptionValues;

/** The option for the validity period of new certificates. */
final class ValidityOption {
    private static final int MAX_DAYS = 3650;

    @Option(names = "--days", paramLabel = "N", description = "Validity period in days (default: ${DEFAULT-VALUE}).")
    private long days = LabCa.DEFAULT_VALIDITY.toDays();

    Duration duration() {
        if (days < 1 || days > MAX_DAYS) {
            throw OptionValues.invalid("--days %d: use 1 to %d".formatted(days, MAX_DAYS));
        }
        return Duration.ofDays(days);
    }
}

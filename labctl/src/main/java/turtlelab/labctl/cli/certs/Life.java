package turtlelab.labctl.cli.certs;

import java.time.Duration;
import picocli.CommandLine.Option;
import turtlelab.labctl.cert.Authority;
import turtlelab.labctl.cli.open.Given;

/**
 * The option for the validity period of new certificates.
 */
final class Life {
    private static final int MOST_DAYS = 3650;

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "Validity period in days (${DEFAULT-VALUE}).")
    private long days = Authority.USUAL_LIFE.toDays();

    Duration length() {
        if (days < 1 || days > MOST_DAYS) {
            throw Given.wrong("--days %d: use 1 to %d".formatted(days, MOST_DAYS));
        }
        return Duration.ofDays(days);
    }
}

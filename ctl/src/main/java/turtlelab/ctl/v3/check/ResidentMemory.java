package turtlelab.ctl.v3.check;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.ctl.client.Access;
import turtlelab.ctl.flag.CtlFailure;
import turtlelab.ctl.v3.Failures;
import turtlelab.ctl.wire.NoReply;
import turtlelab.ctl.wire.Request;
import turtlelab.ctl.wire.Wire;

/**
 * A reader of a node's resident memory from its metrics.
 */
record ResidentMemory(PrintStream out, Access access) {

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Pattern FIGURE =
            Pattern.compile("(?m)^process_resident_memory_bytes ([\\d.eE+]+)$");

    /**
 * Returns the size in bytes.
 * @param when named in the error message
 */
    double of(String endpoint, String when) {
        var wire = new Wire(LIMIT, Optional.empty(), access.tls());
        try {
            var figure =
                    FIGURE.matcher(wire.ask(access.url(endpoint), Request.get("/metrics")).body());
            if (figure.find()) return Double.parseDouble(figure.group(1));
        } catch (NoReply e) {
            out.println("fetch error: " + e.text());
        }
        out.println(
                "FAIL: Could not read process_resident_memory_bytes %s the put operations."
                        .formatted(when));
        throw new CtlFailure(Failures.FAILED, "");
    }
}

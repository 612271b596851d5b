package turtlelab.etcdctl.v3.check;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.etcdctl.client.CtlCredentials;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.http.HttpTransport;
import turtlelab.etcdctl.http.NoReplyException;
import turtlelab.etcdctl.http.V2HttpRequest;
import turtlelab.etcdctl.v3.CtlErrors;

/** A reader of a node's resident memory from its metrics. */
record ResidentMemory(PrintStream out, CtlCredentials ctlCredentials) {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Pattern METRIC =
            Pattern.compile("(?m)^process_resident_memory_bytes ([\\d.eE+]+)$");

    /**
     * Returns the size in bytes.
     *
     * @param when named in the error message
     */
    double of(String endpoint, String when) {
        var transport = new HttpTransport(TIMEOUT, Optional.empty(), ctlCredentials.tls());
        try {
            var metric =
                    METRIC.matcher(
                            transport
                                    .execute(
                                            ctlCredentials.url(endpoint),
                                            V2HttpRequest.get("/metrics"))
                                    .body());
            if (metric.find()) return Double.parseDouble(metric.group(1));
        } catch (NoReplyException e) {
            out.println("fetch error: " + e.text());
        }
        out.println(
                "FAIL: Could not read process_resident_memory_bytes %s the put operations."
                        .formatted(when));
        throw new CtlException(CtlErrors.FAILED, "");
    }
}

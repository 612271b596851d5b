package turtlelab.etcdctl.v3.check;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.MetricSample;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.http.HttpTransport;
import turtlelab.etcdctl.http.NoReplyException;
import turtlelab.etcdctl.http.V2HttpRequest;
import turtlelab.etcdctl.v3.CtlErrors;

/** A reader of a node's resident memory from its metrics. */
record ResidentMemory(PrintStream out, ClientCredentials credentials) {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * Returns the size in bytes.
     *
     * @param when named in the error message
     */
    double of(String endpoint, String when) {
        var transport = new HttpTransport(TIMEOUT, Optional.empty(), credentials.tls());
        try {
            var reply = transport.execute(credentials.url(endpoint), V2HttpRequest.get("/metrics"));
            var samples = MetricSample.parse(reply.body(), "process_resident_memory_bytes");
            if (!samples.isEmpty()) return samples.getFirst().value();
        } catch (NoReplyException e) {
            out.println("fetch error: " + e.text());
        }
        out.println("FAIL: Could not read process_resident_memory_bytes %s the put operations.".formatted(when));
        throw new CtlException(CtlErrors.FAILED, "");
    }
}

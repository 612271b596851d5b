package turtlelab.node.transport.http;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import turtlelab.common.http.SimpleHttp;
import turtlelab.node.tls.PortTls;

/**
 * An HTTP request to another member's peer port.
 *
 * @param timeout the response timeout, once connected
 */
record PeerRequest(String method, String url, String body, Duration timeout) {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    static PeerRequest get(String url, Duration timeout) {
        return new PeerRequest("GET", url, "", timeout);
    }

    static PeerRequest post(String url, String body, Duration timeout) {
        return new PeerRequest("POST", url, body, timeout);
    }

    /** Sends the request and blocks. The connection is reused for the same member. */
    SimpleHttp.Reply call(PortTls tls) throws IOException {
        // A POST forwards a client's request to the leader; a GET probes members that may be down.
        boolean isProbe = method.equals("GET");
        return SimpleHttp.forMembers(tls.outbound(), timeout)
                .withConnectTimeout(isProbe ? CONNECT_TIMEOUT : timeout)
                .send(new SimpleHttp.Request(method, url, "", body).repeatable(isProbe));
    }

    /** Runs a call on a virtual thread of its own. */
    static <T> CompletableFuture<T> inBackground(Supplier<T> call) {
        return CompletableFuture.supplyAsync(
                call, task -> Thread.ofVirtual().name("peer-call").start(task));
    }
}

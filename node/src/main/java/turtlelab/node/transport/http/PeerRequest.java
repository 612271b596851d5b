package turtlelab.node.transport.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import turtlelab.node.tls.PortTls;

/**
 * An HTTP request to another member's peer port. It uses the JDK's old client, because the new one
 * adds half a second to startup on a small machine.
 *
 * @param timeout the response timeout, once connected
 */
record PeerRequest(String method, String url, String body, Duration timeout) {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_RESPONSE_BYTES = 64 << 20;

    /** A response with any status code. */
    record Response(int status, String clusterId, String body) {}

    static PeerRequest get(String url, Duration timeout) {
        return new PeerRequest("GET", url, "", timeout);
    }

    static PeerRequest post(String url, String body, Duration timeout) {
        return new PeerRequest("POST", url, body, timeout);
    }

    /** Sends the request and blocks. The connection is reused for the same member. */
    Response call(PortTls tls) throws IOException {
        var connection = tls.current().open(URI.create(url));
        connection.setRequestMethod(method);
        // A POST forwards a client's request to the leader; a GET probes members that may be down.
        connection.setConnectTimeout(
                (int) (method.equals("POST") ? timeout : CONNECT_TIMEOUT).toMillis());
        connection.setReadTimeout((int) timeout.toMillis());
        connection.setInstanceFollowRedirects(false);
        if (method.equals("POST")) { // the JDK does not retry a streamed request
            var bytes = body.getBytes(StandardCharsets.UTF_8);
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(bytes.length);
            try (var out = connection.getOutputStream()) {
                out.write(bytes);
            }
        }
        var status = connection.getResponseCode();
        var id = connection.getHeaderField("X-Etcd-Cluster-Id");
        try (var in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            return new Response(status, id == null ? "" : id, text(in));
        }
    }

    /** Runs a call on a virtual thread of its own. */
    static <T> CompletableFuture<T> inBackground(Supplier<T> call) {
        return CompletableFuture.supplyAsync(
                call, task -> Thread.ofVirtual().name("peer-call").start(task));
    }

    private static String text(@Nullable InputStream body) throws IOException {
        var bytes = body == null ? new byte[0] : body.readNBytes(MAX_RESPONSE_BYTES);
        if (bytes.length == MAX_RESPONSE_BYTES) {
            throw new IOException("the response is too large");
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }
}

package turtlelab.node.peer.http;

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
 * An HTTP request to another member's peer port. It uses the JDK's old client, because the new one adds half a second to startup on a small machine.
 * @param patience the response timeout, once connected
 */
record PeerRequest(String method, String url, String body, Duration patience) {
    private static final Duration CONNECT = Duration.ofSeconds(1);
    private static final int LONGEST_ANSWER = 64 << 20;

    /**
 * A response with any status code.
 */
    record Answer(int status, String clusterId, String body) {}

    static PeerRequest get(String url, Duration patience) {
        return new PeerRequest("GET", url, "", patience);
    }

    static PeerRequest post(String url, String body, Duration patience) {
        return new PeerRequest("POST", url, body, patience);
    }

    /**
 * Sends the request and blocks. The connection is reused for the same member.
 */
    Answer call(PortTls tls) throws IOException {
        var connection = tls.now().open(URI.create(url));
        connection.setRequestMethod(method);
        // A POST forwards a client's request to the leader; a GET probes members that may be down.
        connection.setConnectTimeout((int) (method.equals("POST") ? patience : CONNECT).toMillis());
        connection.setReadTimeout((int) patience.toMillis());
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
            return new Answer(status, id == null ? "" : id, text(in));
        }
    }

    /** Runs a call on a virtual thread of its own. */
    static <T> CompletableFuture<T> inBackground(Supplier<T> call) {
        return CompletableFuture.supplyAsync(
                call, task -> Thread.ofVirtual().name("peer-call").start(task));
    }

    private static String text(@Nullable InputStream body) throws IOException {
        var bytes = body == null ? new byte[0] : body.readNBytes(LONGEST_ANSWER);
        if (bytes.length == LONGEST_ANSWER) {
            throw new IOException("the response is too large");
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }
}

package turtlelab.node.http.gateway.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import io.javalin.Javalin;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;

/** The idle timeout of a WebSocket ends a call that waits for its client, and no call that waits for the node. */
class WebSocketTimeoutTest {
    private static final Duration TIMEOUT = Duration.ofMillis(50);

    private final CompletableFuture<Boolean> paused = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    private final CompletableFuture<IOException> writeFailure = new CompletableFuture<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Javalin server = Javalin.create(config -> {
                config.startup.showJavalinBanner = false;
                var routes = new WebSocketRoutes(1024);
                routes.add("/pause", this::pauseInResponse);
                routes.add("/read", WebSocketTimeoutTest::awaitRequest);
                routes.add("/write", this::writeUntilFailure);
                config.jetty.modifyServletContextHandler(routes::addTo);
            })
            .start("127.0.0.1", 0);

    @AfterEach
    void close() {
        resumed.complete(true);
        http.shutdownNow();
        server.stop();
    }

    @Test
    void aClientThatSendsNoRequestIsDisconnected() {
        assertThat(await(call("/read", true))).isEqualTo("status 1001");
    }

    @Test
    void aClientThatReadsNothingIsDisconnected() {
        var _ = call("/write", false);

        assertThat(await(writeFailure)).hasStackTraceContaining("Timeout");
    }

    @Test
    void aClientGetsItsResponseIfTheNodePausesForLongerThanTheTimeout() {
        var outcome = call("/pause", true);
        await(paused);
        await(call("/read", true)); // Its timeout began later, so the paused call's has expired by now.
        resumed.complete(true);

        assertThat(await(outcome)).isEqualTo("first,last status 1000");
    }

    private void pauseInResponse(InputStream body, Map<String, String> headers, JsonResponseWriter responses)
            throws IOException, InterruptedException {
        responses.writePart("first,", false);
        responses.connection().shortenIdleTimeout(TIMEOUT);
        paused.complete(true);
        await(resumed);
        responses.writePart("last", true);
    }

    private static void awaitRequest(InputStream body, Map<String, String> headers, JsonResponseWriter responses)
            throws IOException {
        responses.connection().shortenIdleTimeout(TIMEOUT);
        var _ = body.read();
    }

    private void writeUntilFailure(InputStream body, Map<String, String> headers, JsonResponseWriter responses)
            throws InterruptedException {
        responses.connection().shortenIdleTimeout(TIMEOUT);
        var megabyte = "x".repeat(1 << 20);
        try {
            for (int i = 0; i < 1000; i++) {
                responses.writePart(megabyte, false);
            }
        } catch (IOException e) {
            writeFailure.complete(e);
        }
    }

    /** Sends nothing, and returns what the client has received once the server closes the connection. */
    private CompletableFuture<String> call(String path, boolean reads) {
        var outcome = new CompletableFuture<String>();
        var listener = new WebSocket.Listener() {
            private final StringBuilder text = new StringBuilder();

            @Override
            public void onOpen(WebSocket socket) {
                if (reads) {
                    socket.request(Long.MAX_VALUE);
                }
            }

            @Override
            public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean isLast) {
                text.append(data);
                return null;
            }

            @Override
            public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
                outcome.complete((text + " status " + status).strip());
                return null;
            }

            @Override
            public void onError(WebSocket socket, Throwable error) {
                outcome.completeExceptionally(error);
            }
        };
        await(http.newWebSocketBuilder().buildAsync(URI.create("ws://127.0.0.1:" + server.port() + path), listener));
        return outcome;
    }

    private static <T> T await(CompletableFuture<T> future) {
        return future.orTimeout(TestTimeouts.seconds(20), TimeUnit.SECONDS).join();
    }
}

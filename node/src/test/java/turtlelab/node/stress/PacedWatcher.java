package turtlelab.node.stress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import turtlelab.api.WatchCreateRequest;
import turtlelab.api.WatchGrpc;
import turtlelab.api.WatchRequest;
import turtlelab.api.WatchResponse;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;

/** A watcher on any transport that reads a response only when the test asks for one. */
public interface PacedWatcher {
    enum Transport {
        GRPC,
        GATEWAY,
        WEBSOCKET
    }

    /** Reads the next response, or throws the error that has ended the stream. */
    WatchResponse next() throws Exception;

    /** The connections of a test's watchers. */
    final class Connections implements AutoCloseable {
        final ManagedChannel channel;
        private final HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        private final String host;

        Connections(String host) {
            this.host = host;
            this.channel = NettyChannelBuilder.forAddress(host, 2379)
                    .usePlaintext()
                    .flowControlWindow(64 << 10)
                    .maxInboundMessageSize(Integer.MAX_VALUE)
                    .build();
        }

        /** Returns once the watch exists. */
        PacedWatcher watch(Transport transport, WatchCreateRequest.Builder create) throws Exception {
            var request = WatchRequest.newBuilder().setCreateRequest(create).build();
            var json = JsonFormat.printer().preservingProtoFieldNames().print(request);
            var watcher = switch (transport) {
                case GRPC -> openGrpc(channel, List.of(request));
                case GATEWAY -> openGateway(json);
                case WEBSOCKET -> openWebSocket(json);
            };
            assertThat(watcher.next().getCreated()).isTrue();
            return watcher;
        }

        /** Opens one stream with these requests. */
        public static PacedWatcher openGrpc(Channel channel, List<WatchRequest> requests) {
            var received = new LinkedBlockingQueue<CompletableFuture<WatchResponse>>();
            var call = channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
            var listener = new ClientCall.Listener<WatchResponse>() {
                @Override
                public void onMessage(WatchResponse response) {
                    received.add(CompletableFuture.completedFuture(response));
                }

                @Override
                public void onClose(Status status, Metadata trailers) {
                    received.add(CompletableFuture.failedFuture(status.asException()));
                }
            };
            call.start(listener, new Metadata());
            requests.forEach(call::sendMessage);
            return () -> {
                call.request(1);
                return take(received).get();
            };
        }

        private PacedWatcher openGateway(String json) throws Exception {
            var post = HttpRequest.newBuilder(URI.create("http://" + host + ":2379/v3/watch"))
                    .POST(HttpRequest.BodyPublishers.ofString(json));
            var body = http.send(post.build(), HttpResponse.BodyHandlers.ofInputStream())
                    .body();
            var lines = new BufferedReader(new InputStreamReader(body, UTF_8));
            return () -> parse(lines.readLine());
        }

        private PacedWatcher openWebSocket(String json) throws Exception {
            var received = new LinkedBlockingQueue<String>();
            var listener = new WebSocket.Listener() {
                private StringBuilder text = new StringBuilder();

                @Override
                public void onOpen(WebSocket socket) {} // The default would request a message.

                @Override
                public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean isLast) {
                    text.append(part);
                    if (isLast) {
                        received.add(text.toString());
                        text = new StringBuilder();
                    } else {
                        socket.request(1);
                    }
                    return CompletableFuture.completedFuture(socket);
                }
            };
            var socket = http.newWebSocketBuilder()
                    .buildAsync(URI.create("ws://" + host + ":2379/v3/watch"), listener)
                    .get();
            socket.sendText(json, true).get();
            return () -> {
                socket.request(1);
                return parse(take(received));
            };
        }

        private static <T> T take(BlockingQueue<T> queue) throws InterruptedException {
            return Objects.requireNonNull(queue.poll(TestTimeouts.seconds(120), TimeUnit.SECONDS), "no response");
        }

        /** Parses one event at a time, since protobuf's parser would copy a large response several times. */
        private static WatchResponse parse(String line) throws IOException {
            var result = (ObjectNode) Json.read(line).get("result");
            var response = WatchResponse.newBuilder();
            for (var event : result.path("events")) {
                JsonFormat.parser().merge(event.toString(), response.addEventsBuilder());
            }
            JsonFormat.parser().merge(result.without("events").toString(), response);
            return response.build();
        }

        @Override
        public void close() {
            channel.shutdownNow();
            http.shutdownNow();
        }
    }
}

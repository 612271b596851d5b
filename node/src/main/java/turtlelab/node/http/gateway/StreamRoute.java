package turtlelab.node.http.gateway;

import io.javalin.http.Context;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.ee10.servlet.HttpOutput;
import turtlelab.node.http.gateway.websocket.JsonCall;
import turtlelab.node.http.gateway.websocket.JsonResponseWriter;
import turtlelab.node.listener.http.ClientConnection;

/**
 * An HTTP/1 route for a call without a time limit. A unary call has one delayed response. A stream
 * writes each response as a JSON line in a chunked body, while requests may still arrive.
 */
final class StreamRoute {
    private final JsonCall call;

    StreamRoute(JsonCall call) {
        this.call = call;
    }

    void serve(Context http) throws IOException, InterruptedException {
        var connection = ClientConnection.of(http.req());
        try {
            connection.disableIdleTimeout();
            call.serve(http.req().getInputStream(), http.headerMap(), new ChunkWriter(http, connection));
        } finally {
            connection.restoreIdleTimeout();
        }
    }

    /** A writer that sends responses as chunks of one body. */
    private record ChunkWriter(Context http, ClientConnection connection) implements JsonResponseWriter {

        ChunkWriter {
            http.contentType("application/json");
        }

        @Override
        public void write(String json) throws IOException {
            if (!http.res().isCommitted()) {
                http.header("Grpc-Metadata-Content-Type", "application/grpc");
            }
            print(json);
        }

        @Override
        public void writePart(String json, boolean isLast) throws IOException {
            write(json);
        }

        /** A refusal is not flushed, so that Jetty can still announce the end of a connection with an unread body. */
        @Override
        public void fail(int httpStatus, String json) throws IOException {
            if (http.res().isCommitted()) {
                print(json);
            } else {
                http.status(httpStatus).result(json.getBytes(StandardCharsets.UTF_8));
            }
        }

        /**
         * Writes one chunk per response, since etcd3gw parses each chunk separately. Jetty sends a
         * buffer as is, but would split or merge arrays.
         */
        private void print(String text) throws IOException {
            var out = (HttpOutput) http.res().getOutputStream();
            out.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
            out.flush();
        }

        @Override
        public boolean isDisconnected(boolean isReaderDone) {
            return isReaderDone && connection.isDisconnected();
        }
    }
}

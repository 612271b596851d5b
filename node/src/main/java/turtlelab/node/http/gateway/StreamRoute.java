package turtlelab.node.http.gateway;

import com.google.protobuf.Message;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.ee10.servlet.HttpOutput;
import turtlelab.node.front.http.ClientLine;
import turtlelab.node.grpc.stream.StreamingRpc;
import turtlelab.node.http.gateway.socket.Answers;

/**
 * A call over HTTP/1 that may last for ever. A unary one has one answer, after a while. Of a stream
 * each answer is a line of JSON in a chunked body that is written as long as the call lasts, while
 * requests may still be coming in.
 */
final class StreamRoute<Q extends Message, A> {
    private final StreamCall<Q, A> call;

    StreamRoute(StreamingRpc<Q, A> rpc) {
        this.call = StreamCall.ofBody(rpc);
    }

    void serve(Context http) throws IOException, InterruptedException {
        var line = ClientLine.of(http.req());
        try {
            line.stayOpen();
            call.serve(http.req().getInputStream(), http.headerMap(), new Chunks(http, line));
        } finally {
            line.restore();
        }
    }

    /** Answers as chunks of one body. */
    private record Chunks(Context http, ClientLine line) implements Answers {

        Chunks {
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
        public void fail(int httpStatus, String json) throws IOException {
            http.status(httpStatus);
            print(json);
        }

        /**
         * One chunk for each answer, since etcd3gw takes each chunk for one. Jetty sends a buffer
         * as it is; arrays it would cut or join.
         */
        private void print(String text) throws IOException {
            var out = (HttpOutput) http.res().getOutputStream();
            out.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
            out.flush();
        }

        @Override
        public boolean isGone(boolean isRead) {
            return isRead && line.isGone();
        }
    }
}

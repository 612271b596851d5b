package turtlelab.node.http.gateway;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.OpenStreams;
import turtlelab.node.http.gateway.websocket.JsonCall;
import turtlelab.node.http.gateway.websocket.JsonResponseWriter;

/** A JSON stream or WebSocket call that counts against the budget for open streams, or is refused. */
record LimitedCall(JsonCall call, OpenStreams streams) implements JsonCall {
    /** The heap of an idle call: its connection, its parser, and the stacks of two threads. */
    private static final int CALL_BYTES = 48 * 1024;

    @Override
    public void serve(InputStream body, Map<String, String> headers, JsonResponseWriter responses)
            throws IOException, InterruptedException {
        if (!streams.tryReserve(CALL_BYTES)) {
            var error = EtcdError.TOO_MANY_STREAMS;
            responses.fail(JsonResponse.httpStatus(error.code()), JsonResponse.error(error.code(), error.text()));
            return;
        }
        try {
            call.serve(body, headers, responses);
        } finally {
            streams.release(CALL_BYTES);
        }
    }
}

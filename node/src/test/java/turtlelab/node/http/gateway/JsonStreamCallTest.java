package turtlelab.node.http.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import turtlelab.node.grpc.stream.SendBudget;
import turtlelab.node.http.gateway.websocket.JsonResponseWriter;
import turtlelab.node.listener.http.ClientConnection;

class JsonStreamCallTest implements JsonResponseWriter {
    private final List<String> calls = new ArrayList<>();

    /** A WebSocket that waits for a lock has no response for a long time. */
    @Test
    void aStreamIsKeptOpenFromItsFirstRequestOn() throws Exception {
        serve("{\"ID\":1}");
        assertThat(calls).containsExactly("keepOpen", "{\"result\":{\"ID\":\"1\"}}\n");
    }

    @Test
    void requestsThatArriveTogetherAreAllRead() throws Exception {
        serve("{\"ID\":1}".repeat(2_000));
        assertThat(calls).hasSize(2_001);
    }

    private void serve(String body) throws Exception {
        JsonStreamCall.ofMessages(new EchoRpc().rpc(), new SendBudget(1 << 20))
                .serve(new ByteArrayInputStream(body.getBytes(UTF_8)), Map.of(), this);
    }

    @Override
    public void keepOpen() {
        calls.add("keepOpen");
    }

    @Override
    public void write(String json) {
        calls.add(json);
    }

    @Override
    public void writePart(String json, boolean isLast) {
        calls.add(json);
    }

    @Override
    public void fail(int httpStatus, String json) {
        calls.add(json);
    }

    @Override
    public ClientConnection connection() {
        throw new AssertionError("a stream leaves the idle timeout to its transport");
    }

    @Override
    public boolean isDisconnected(boolean isReaderDone) {
        return false;
    }
}

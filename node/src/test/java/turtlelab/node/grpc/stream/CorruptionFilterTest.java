package turtlelab.node.grpc.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.replica.maintenance.CorruptionGate;
import turtlelab.node.state.auth.AuthInfo;

/** Tests which calls are served before and after the corruption check. */
class CorruptionFilterTest {
    private final CorruptionGate gate = new CorruptionGate();
    private final CorruptionFilter guard = new CorruptionFilter(gate);
    private final List<String> heard = new ArrayList<>();
    private final List<EtcdError> failures = new ArrayList<>();

    private CompletableFuture<RpcResult<String>> ask() {
        return guard.<String, String>wrapUnary((_, _) -> CompletableFuture.completedFuture(RpcResult.ok("answer")))
                .handle("question", AuthInfo.ANONYMOUS);
    }

    private StreamListener<String> open() {
        StreamServer<String, String> server = (_, _) -> new RecordingListener();
        return guard.wrap(server).open(new Client(), new Metadata());
    }

    @Test
    void intactDataIsServedAtOnce() {
        assertThat(ask().join()).isInstanceOf(RpcResult.Ok.class);
        open().request("a");
        assertThat(heard).containsExactly("a");
    }

    @Test
    void afterAStartCallsWaitForTheCheck() {
        gate.markUnverified();
        var response = ask();
        var stream = open();
        stream.request("a");
        stream.halfClosed();
        assertThat(response).isNotDone();
        assertThat(heard).isEmpty();
        gate.markTrusted();
        assertThat(response.join()).isInstanceOf(RpcResult.Ok.class);
        assertThat(heard).containsExactly("a", "half closed");
    }

    @Test
    void corruptDataIsNeverServed() {
        gate.markUnverified();
        var response = ask();
        open();
        gate.markCorrupt();
        assertThat(response.join()).isEqualTo(RpcResult.failed(EtcdError.CORRUPT));
        assertThat(ask().join()).isEqualTo(RpcResult.failed(EtcdError.CORRUPT));
        assertThat(failures).containsExactly(EtcdError.CORRUPT);
    }

    @Test
    void corruptionFailsOpenStreamsButNotClosedOnes() {
        open().closed();
        open();
        gate.markCorrupt();
        guard.tick();
        assertThat(failures).containsExactly(EtcdError.CORRUPT);
    }

    private final class RecordingListener implements StreamListener<String> {
        @Override
        public void request(String request) {
            heard.add(request);
        }

        @Override
        public void halfClosed() {
            heard.add("half closed");
        }
    }

    private final class Client implements UnbufferedSink<String> {
        @Override
        public void send(String response) {}

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void requestMore(int requests) {}

        @Override
        public void end() {}

        @Override
        public void fail(EtcdError error) {
            failures.add(error);
        }
    }
}

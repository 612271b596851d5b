package turtlelab.node.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.ResponseSink;

class OpenStreamsTest {
    private final OpenStreams streams = new OpenStreams(2);
    private final RecordingSink call = new RecordingSink();

    @Test
    void openStreamsFailWhenTheServerStops() {
        streams.add(call);
        assertThat(call.errors).isEmpty();
        streams.stop();
        assertThat(call.errors).containsExactly(EtcdError.STOPPED);
    }

    @Test
    void streamsOpenedDuringShutdownFailToo() {
        streams.stop();
        streams.add(call);
        assertThat(call.errors).containsExactly(EtcdError.STOPPED);
    }

    @Test
    void finishedStreamsAreNotFailed() {
        streams.add(call);
        streams.remove(call);
        streams.stop();
        assertThat(call.errors).isEmpty();
    }

    @Test
    void streamsBeyondTheLimitAreRejected() {
        streams.add(new RecordingSink());
        streams.add(new RecordingSink());
        streams.add(call);
        assertThat(call.errors).containsExactly(EtcdError.TOO_MANY_REQUESTS);
        streams.remove(call);
        var next = new RecordingSink();
        streams.remove(next);
        assertThat(next.errors).isEmpty();
    }

    private static final class RecordingSink implements ResponseSink<String> {
        private final List<EtcdError> errors = new ArrayList<>();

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
            errors.add(error);
        }
    }
}

package turtlelab.node.grpc.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.grpc.EtcdError;

class OpenStreamsTest {
    private final OpenStreams streams = new OpenStreams(100);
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
        assertThat(streams.tryReserve(60)).isTrue();
        assertThat(streams.tryReserve(60)).isFalse();
        assertThat(streams.tryReserve(40)).isTrue();
        streams.release(60);
        assertThat(streams.tryReserve(60)).isTrue();
    }

    private static final class RecordingSink implements UnbufferedSink<String> {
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

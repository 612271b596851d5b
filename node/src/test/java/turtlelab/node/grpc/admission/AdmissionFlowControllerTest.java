package turtlelab.node.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.api.PutRequest;
import turtlelab.api.PutResponse;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.grpc.RequestLimits;
import turtlelab.node.http.TestPort;

/**
 * HTTP/2's default window of 64 kB applies until the client acknowledges the node's smaller one.
 */
class AdmissionFlowControllerTest {

    @ParameterizedTest
    @CsvSource({
        "16375, 16384",
        "30000, 16384",
        "70000, 16384",
        "70000, 24000",
        "70000, 65535",
        "70000, 0",
        "900000, 16384"
    })
    void aRequestBegunBeforeItsWindowShrinksGetsAWindowUpdate(int value, int early) throws Exception {
        var put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k"))
                .setValue(ByteString.copyFrom(new byte[value]));
        try (var port = new TestPort();
                var client = new EagerHttp2Client(
                        port.address(), "/etcdserverpb.KV/Put", put.build().toByteArray())) {
            client.beginWith(early);
            assertThat(PutResponse.parseFrom(client.finish()).getHeader().getRevision())
                    .isEqualTo(2);
        }
    }

    @Test
    void aCallThatHasEndedIsNotRefusedAgainWhenItsWaitForMemoryIsOver() throws Exception {
        var request = new byte[100_000];
        try (var port = new TestPort(new RequestLimits(128, 1 << 20, 1 << 20, request.length, Duration.ofMillis(500)));
                var holder = new EagerHttp2Client(port.address(), "/etcdserverpb.KV/Put", request);
                var ended = new EagerHttp2Client(port.address(), "/etcdserverpb.KV/Unknown", request)) {
            holder.beginWith(100);
            ended.beginWith(100);

            assertThat(ended.survivesTheEndOfItsCall()).isTrue();
        }
    }

    @Test
    void aStalledRequestLosesItsMemoryToOneThatWaits() throws Exception {
        var put = PutRequest.newBuilder()
                .setKey(ByteString.copyFrom(new byte[100_000]))
                .build()
                .toByteArray();
        try (var port = new TestPort(new RequestLimits(128, 1 << 20, 1 << 20, put.length, TestTimeouts.ofSeconds(30)));
                var stalled = new EagerHttp2Client(port.address(), "/etcdserverpb.KV/Put", put);
                var waiting = new EagerHttp2Client(port.address(), "/etcdserverpb.KV/Put", put)) {
            stalled.beginWith(100);
            waiting.beginWith(100);

            assertThat(PutResponse.parseFrom(waiting.finish()).hasHeader()).isTrue();
        }
    }
}

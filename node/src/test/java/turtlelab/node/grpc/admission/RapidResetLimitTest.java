package turtlelab.node.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.node.replica.ManualNodeTime;

class RapidResetLimitTest {
    @ParameterizedTest
    @CsvSource({"false, 0, true", "true, 0, false", "false, 100, false"})
    void onlyStreamsThatAreResetAtOnceWithoutAResponseCount(boolean hasResponse, int waitMillis, boolean isCutOff)
            throws Http2Exception {
        var time = new ManualNodeTime();
        var disconnected = new AtomicBoolean();
        var connection = new DefaultHttp2Connection(true);
        connection.addListener(new RapidResetLimit(connection, time, () -> disconnected.set(true)));
        var streams = new ArrayList<Http2Stream>();
        for (int i = 0; i <= RapidResetLimit.MAX_RESETS; i++) {
            var stream = connection.remote().createStream(2 * i + 1, false);
            streams.add(hasResponse ? stream.headersSent(false) : stream);
        }

        time.advance(Duration.ofMillis(waitMillis));
        streams.forEach(Http2Stream::close);

        assertThat(disconnected.get()).isEqualTo(isCutOff);
    }
}

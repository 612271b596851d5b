package turtlelab.common.labcontrol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;

class ControlSocketServerTest {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(30);

    @TempDir
    Path folder;

    @Test
    void anOpenConnectionBlocksNoOtherAndItsHandlerClosesWithIt() throws Exception {
        var socket = new LabSocket(folder);
        var left = new Semaphore(0);
        var echo = new ControlSocketServer.Handler() {
            @Override
            public String handle(String question) {
                return question.repeat(100_000);
            }

            @Override
            public void close() {
                left.release();
            }
        };
        try (var server = socket.listen();
                var first = socket.connect();
                var second = socket.connect()) {
            ControlSocketServer.open("echo", server, () -> echo);
            for (var caller : List.of(first, second, first)) {
                caller.send("ä!");
                assertThat(caller.receive(TIMEOUT)).isEqualTo("ä!".repeat(100_000));
            }
            assertThatThrownBy(() -> first.receive(Duration.ofMillis(1))).isInstanceOf(SocketTimeoutException.class);
        }
        assertThat(left.tryAcquire(2, TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }
}

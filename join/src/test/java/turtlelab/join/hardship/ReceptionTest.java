package turtlelab.join.hardship;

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

class ReceptionTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    @TempDir Path folder;

    @Test
    void oneWhoStaysHoldsNobodyUpAndHisClerkLeavesWithHim() throws Exception {
        var socket = new LabSocket(folder);
        var left = new Semaphore(0);
        var echo =
                new Reception.Clerk() {
                    @Override
                    public String answer(String question) {
                        return question.repeat(100_000);
                    }

                    @Override
                    public void close() {
                        left.release();
                    }
                };
        try (var server = socket.listen();
                var first = socket.call();
                var second = socket.call()) {
            Reception.open("echo", server, () -> echo);
            for (var caller : List.of(first, second, first)) {
                caller.say("ä!");
                assertThat(caller.hear(LONG)).isEqualTo("ä!".repeat(100_000));
            }
            assertThatThrownBy(() -> first.hear(Duration.ofMillis(1)))
                    .isInstanceOf(SocketTimeoutException.class);
        }
        assertThat(left.tryAcquire(2, LONG.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }
}

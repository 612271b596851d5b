package turtlelab.labctl.debug;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.DebugLog;

class ServerLogTest {
    @TempDir
    Path folder;

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private ServerLog open() {
        return ServerLog.open(
                folder.resolve("room.log"),
                new PrintStream(err, true, UTF_8),
                Map.of("ETCDCTL_USER", "root:open-sesame"));
    }

    @Test
    void anExceptionThatEndsAThreadIsLoggedWithItsCauseAndWithoutSecrets() throws InterruptedException {
        try (var _ = open()) {
            assertThat(folder).isEmptyDirectory();
            Thread.ofVirtual()
                    .name("poller")
                    .start(() -> {
                        throw new IllegalStateException("tried open-sesame", new IOException("the cause"));
                    })
                    .join();
        }

        assertThat(folder.resolve("room.log"))
                .content()
                .contains("the thread poller ended", "Caused by: java.io.IOException: the cause")
                .doesNotContain("open-sesame");
        assertThat(err.toString(UTF_8)).contains("room.log");
    }

    @Test
    void theLogIsBoundedAndKeepsTheLatestRecords() {
        try (var _ = open()) {
            for (int i = 0; i < 100; i++) {
                DebugLog.recordFailure("number " + i, new IOException("line\n".repeat(2000)));
            }
        }

        assertThat(folder.toFile().listFiles()).hasSize(2).allMatch(it -> it.length() <= ServerLog.MAX_BYTES);
        assertThat(folder.resolve("room.log")).content().contains("number 99");
    }
}

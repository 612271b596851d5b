package turtlelab.drivers.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import turtlelab.common.base.TestTimeouts;

@EnabledOnOs(OS.LINUX)
class CtrlCHandlerIT {

    /** A program that never finishes its cleanup. */
    static final class Endless {
        public static void main(String... args) {
            try (var _ = CtrlCHandler.interruptsThisThread(() -> System.out.println("told"))) {
                System.out.println("begun");
                while (true) {
                    LockSupport.park();
                    boolean _ = Thread.interrupted();
                }
            }
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aSecondCtrlCExitsWithoutWaitingForCleanup() throws Exception {
        var endless = startEndless();
        try {
            var output = endless.inputReader();
            assertThat(output.readLine()).isEqualTo("begun");
            ctrlC(endless);
            assertThat(output.readLine()).isEqualTo("told");
            ctrlC(endless);
            assertThat(endless.waitFor(TestTimeouts.seconds(30), TimeUnit.SECONDS))
                    .isTrue();
            assertThat(endless.exitValue()).isEqualTo(130);
        } finally {
            endless.destroyForcibly();
        }
    }

    /** The child receives SIGINT even if the test runner ignores it. */
    private static Process startEndless() throws IOException {
        return new ProcessBuilder(
                        "/usr/bin/env",
                        "--default-signal=INT",
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Endless.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static void ctrlC(Process program) throws Exception {
        var kill = new ProcessBuilder("/bin/sh", "-c", "kill -INT " + program.pid());
        assertThat(kill.inheritIO().start().waitFor()).isZero();
    }
}

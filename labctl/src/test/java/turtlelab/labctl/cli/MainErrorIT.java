package turtlelab.labctl.cli;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.labctl.render.ExitCodes;

class MainErrorIT {
    @Test
    void anErrorEndsLabctlAlthoughALibraryHasLeftAThread(@TempDir Path folder)
            throws IOException, InterruptedException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var log = folder.resolve("log");
        var process = new ProcessBuilder(
                        java, "-cp", System.getProperty("java.class.path"), FailingProgram.class.getName())
                .directory(folder.toFile())
                .redirectError(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(TestTimeouts.ofSeconds(30).toMillis(), MILLISECONDS))
                    .as("labctl has ended")
                    .isTrue();
            assertThat(process.exitValue()).isEqualTo(ExitCodes.UNAVAILABLE);
            assertThat(log).content().contains("NoClassDefFoundError: a library");
        } finally {
            process.destroyForcibly();
        }
    }

    /** A labctl whose command throws an {@link Error}, while a pool such as Serenity's keeps the JVM alive. */
    static final class FailingProgram {
        private FailingProgram() {}

        public static void main(String[] args) {
            Executors.newFixedThreadPool(1).execute(() -> {});
            System.setOut(new PrintStream(new OutputStream() {
                @Override
                public void write(int value) {
                    throw new NoClassDefFoundError("a library");
                }
            }));
            Labctl.main("version");
        }
    }
}

package turtlelab.common.discovery.dns;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;

class NameServerOverrideIT {
    @TempDir
    Path folder;

    /** Uses a child JVM with a hosts file, since Java fixes its cache policy once per process. */
    @Test
    void aNameThatAppearsOrMovesIsSeenAtOnce() throws Exception {
        var launcher = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var process = new ProcessBuilder(
                        launcher,
                        "-Djdk.net.hosts.file=" + folder.resolve("hosts"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        ResolvingProgram.class.getName())
                .start();
        try {
            assertThat(process.waitFor(TestTimeouts.seconds(60), TimeUnit.SECONDS))
                    .isTrue();
            assertThat(process.inputReader(UTF_8).lines())
                    .containsExactly("lookup a.test: no such host", "[127.0.0.2]", "[127.0.0.3]");
        } finally {
            process.destroyForcibly();
        }
    }

    /** A program that resolves one name while its address changes. */
    static final class ResolvingProgram {
        private ResolvingProgram() {}

        public static void main(String[] args) throws IOException {
            NameServerOverride.disableCache();
            for (var line : List.of("", "127.0.0.2 a.test", "127.0.0.3 a.test")) {
                Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), line);
                try {
                    System.out.println(NameServerOverride.dns().addresses("a.test"));
                } catch (DnsLookupException e) {
                    System.out.println(e.getMessage());
                }
            }
        }
    }
}

package turtlelab.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;

/** Host names as Docker Compose makes them. etcdctl runs in a JVM with its own hosts file. */
class UnderscoreHostIT {
    @TempDir
    Path folder;

    @Test
    void anUnknownHostIsSkippedAndAKnownOneIsCalled() throws Exception {
        try (var member = FakeV3Member.healthy()) {
            var address = member.endpoint().replace("http://", "").split(":", -1);
            var hosts = Files.writeString(folder.resolve("hosts"), address[0] + " pond_1\n");
            var output = folder.resolve("output");
            var process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-Djdk.net.hosts.file=" + hosts,
                            "-cp",
                            System.getProperty("java.class.path"),
                            UnderscoreHostIT.class.getName(),
                            "--endpoints=pond_0:1,pond_1:" + address[1],
                            "--dial-timeout=60s",
                            "--command-timeout=60s",
                            "put",
                            "a",
                            "b")
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                assertThat(process.waitFor(TestTimeouts.seconds(120), TimeUnit.SECONDS))
                        .isTrue();
                assertThat(member.puts()).as(Files.readString(output)).isEqualTo(1);
            } finally {
                process.destroyForcibly();
            }
        }
    }

    public static void main(String[] words) throws Exception {
        System.out.println(EtcdctlResult.ours(Map.of(), words));
    }
}

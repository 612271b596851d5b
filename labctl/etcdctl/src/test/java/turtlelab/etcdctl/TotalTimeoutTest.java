package turtlelab.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code --total-timeout} holds for the whole command, however many endpoints are asked. */
class TotalTimeoutTest {

    @Test
    void theCommandTimesOutBeforeEveryEndpointDoes() throws Exception {
        try (var silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            var url = "http://127.0.0.1:" + silent.getLocalPort();
            var endpoints = String.join(",", url, url, url, url);
            var etcdctlResult = EtcdctlResult.ours(
                    Map.of(), "--no-sync", "--endpoints", endpoints, "--total-timeout=500ms", "get", "k");
            assertThat(etcdctlResult.exitCode()).isEqualTo(4);
            assertThat(etcdctlResult.err()).startsWith("Error:  context deadline exceeded\n");
        }
    }
}

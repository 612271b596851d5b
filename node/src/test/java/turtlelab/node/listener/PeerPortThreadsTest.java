package turtlelab.node.listener;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.TimeSource;

@Isolated("It occupies the scheduler of virtual threads.")
final class PeerPortThreadsTest {
    private volatile boolean isFinished;

    @Test
    void aPeerIsServedWhileClientsOccupyEveryVirtualThread() throws Exception {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var port = PortConfig.forPeers(new ListenAddresses(List.of(address)), TimeSource.SYSTEM);
        try (var mux = ConnectionMux.open(
                        port, List.of(), config -> config.routes.get("/", it -> it.result("served")));
                var peer = new Socket()) {
            occupyScheduler();
            peer.connect(mux.addresses().getFirst());
            peer.setSoTimeout(TestTimeouts.millis(20_000));
            peer.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(US_ASCII));

            assertThat(new String(peer.getInputStream().readAllBytes(), US_ASCII))
                    .endsWith("served");
        } finally {
            isFinished = true;
        }
    }

    private void occupyScheduler() {
        for (int i = 0; i < 2 * Runtime.getRuntime().availableProcessors(); i++) {
            Thread.ofVirtual().start(() -> {
                while (!isFinished) {
                    Thread.onSpinWait();
                }
            });
        }
    }
}

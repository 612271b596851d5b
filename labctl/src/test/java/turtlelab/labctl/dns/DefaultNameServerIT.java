package turtlelab.labctl.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import turtlelab.common.fixture.TestNetwork;

class DefaultNameServerIT {
    private final String host = TestNetwork.allocate().address(1);
    private final String preferred = host + ":5300";

    @Test
    void aFreePortIsKept() {
        assertThat(DefaultNameServer.resolve(preferred)).isEqualTo(preferred);
    }

    @Test
    void aPortIsLeftToMulticastDnsButNotToANameServer() throws IOException {
        try (var _ = new DatagramSocket(new InetSocketAddress(host, 5300))) {
            assertThat(DefaultNameServer.resolve(preferred)).isEqualTo(host + ":8053");
            try (var _ = new ServerSocket(5300, 1, InetAddress.ofLiteral(host))) {
                assertThat(DefaultNameServer.resolve(preferred)).isEqualTo(preferred);
            }
        }
    }
}

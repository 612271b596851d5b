package turtlelab.node.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.base.TimeSource;
import turtlelab.node.http.v2.RawHttp;

/** Tests how a port binds and releases its addresses, on a network where no other test can take them. */
class ConnectionMuxIT {
    private final TestNetwork network = TestNetwork.allocate();
    private final InetSocketAddress first = new InetSocketAddress(network.address(1), 2379);
    private final InetSocketAddress second = new InetSocketAddress(network.address(2), 2379);

    @Test
    void everyAddressOfAPortIsServed() throws Exception {
        try (var mux = open(first, second)) {
            assertThat(mux.addresses()).containsExactly(first, second);
            assertServes(first);
            assertServes(second);
        }
    }

    @Test
    void anAddressInUseFailsWithEtcdsMessageAndNothingStaysBound() throws Exception {
        try (var _ = open(second)) {
            assertThatThrownBy(() -> open(first, second))
                    .isInstanceOf(BindException.class)
                    .hasMessage("listen tcp %s:2379: bind: address already in use", network.address(2));
            open(first).close();
        }
    }

    @Test
    void afterClosingTheAddressIsFree() throws Exception {
        open(first).close();
        try (var _ = open(first)) {
            assertServes(first);
        }
    }

    private static ConnectionMux open(InetSocketAddress... addresses) throws Exception {
        var port = new PortConfig("test", new ListenAddresses(List.of(addresses)), TimeSource.SYSTEM);
        return ConnectionMux.open(port, List.of(), config -> config.routes.get("/hello", it -> it.result("hello")));
    }

    private static void assertServes(InetSocketAddress address) throws IOException {
        var reply = new RawHttp(address).send(new RawHttp.Request("GET", "/hello", List.of(), ""));
        assertThat(reply.status()).isEqualTo(200);
    }
}

package turtlelab.node.listener;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.TimeSource;

class SocketAcceptorTest {
    @Test
    void anAcceptedConnectionHasEtcdsTcpKeepalive() throws IOException {
        try (var server = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                var selector = Selector.open();
                var _ = SocketChannel.open(server.getLocalAddress())) {
            var acceptor = new SocketAcceptor(List.of(server), selector, TimeSource.SYSTEM);
            var accepted = new ArrayList<SocketChannel>();
            selector.select(key -> acceptor.accept(key, accepted::add), TestTimeouts.millis(60_000));

            try (var socket = accepted.getFirst()) {
                assertThat(socket.getOption(StandardSocketOptions.SO_KEEPALIVE)).isTrue();
                assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)).isEqualTo(30);
                assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPINTERVAL))
                        .isEqualTo(15);
                assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPCOUNT))
                        .isEqualTo(9);
            }
        }
    }
}

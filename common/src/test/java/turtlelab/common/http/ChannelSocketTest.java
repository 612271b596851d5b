package turtlelab.common.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.Clock;

class ChannelSocketTest {

    @Test
    void aSuspensionOfTheClientIsNoTimeoutOfItsServer() throws IOException {
        assertThat(readWithResponseInWait(2)).isEqualTo('!');
    }

    @Test
    void aSilentServerStillTimesOut() {
        assertThatThrownBy(() -> readWithResponseInWait(20)).isInstanceOf(ReadTimeoutException.class);
    }

    private static int readWithResponseInWait(int wait) throws IOException {
        try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var channel = SocketChannel.open(listener.getLocalSocketAddress());
                var server = listener.accept();
                var socket = new ChannelSocket(channel, new SuspendedClock(server, wait))) {
            socket.limit(Duration.ofMillis(200));
            return socket.getInputStream().read();
        }
    }

    /** A clock on which every wait takes an hour. It lets the server respond when a given wait begins. */
    private static final class SuspendedClock implements Clock {
        private final Socket server;
        private final int respondingWait;
        private int readings;

        SuspendedClock(Socket server, int respondingWait) {
            this.server = server;
            this.respondingWait = respondingWait;
        }

        @Override
        public long nanos() {
            readings++;
            if (readings == 2 * respondingWait - 1) { // a wait reads the clock at its start and at its end
                try {
                    server.getOutputStream().write('!');
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            return Duration.ofHours(readings).toNanos();
        }

        @Override
        public void pause(Duration length) {
            throw new UnsupportedOperationException();
        }
    }
}

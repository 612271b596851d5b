package turtlelab.labctl.lab.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import turtlelab.common.base.Clock;

@EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
class ConnectionOwnersTest {
    private static final long PID = ProcessHandle.current().pid();

    private final AtomicInteger scans = new AtomicInteger();
    private final List<Socket> clients = new ArrayList<>();
    private final Clock stopped = new Clock() {
        @Override
        public long nanos() {
            return 0;
        }

        @Override
        public void pause(Duration length) {}
    };
    private final ConnectionOwners owners = new ConnectionOwners(
            () -> {
                scans.incrementAndGet();
                return List.of(PID);
            },
            stopped);

    @AfterEach
    void disconnect() throws IOException {
        for (var client : clients) {
            client.close();
        }
    }

    @Test
    void connectionsShareAScanAndALaterOneIsFoundToo() throws IOException {
        try (var server = new ServerSocket(0, 200, InetAddress.getLoopbackAddress())) {
            for (int i = 0; i < 100; i++) {
                connect(server);
            }

            assertThat(clients).allSatisfy(it -> assertThat(ownerOf(it)).contains(PID));
            assertThat(scans).hasValueLessThan(10);
            assertThat(ownerOf(connect(server))).contains(PID);
        }
    }

    @Test
    void anUnknownConnectionHasNoOwner() {
        var nowhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

        assertThat(owners.find(nowhere, nowhere)).isEmpty();
    }

    private Socket connect(ServerSocket server) throws IOException {
        clients.add(new Socket(server.getInetAddress(), server.getLocalPort()));
        return clients.getLast();
    }

    private Optional<Long> ownerOf(Socket client) {
        return owners.find((InetSocketAddress) client.getLocalSocketAddress(), (InetSocketAddress)
                client.getRemoteSocketAddress());
    }
}

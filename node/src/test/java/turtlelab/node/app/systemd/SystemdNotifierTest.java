package turtlelab.node.app.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class SystemdNotifierTest {
    @TempDir
    Path folder;

    @Test
    void theNamedSocketGetsADatagram() throws Throwable {
        var file = folder.resolve("notify").toString();
        try (var socket = new NotifySocket(file)) {
            var notifier = SystemdNotifier.from(Map.of("NOTIFY_SOCKET", file));
            notifier.ready("serving clients");
            notifier.stopping();
            assertThat(socket.next()).isEqualTo("READY=1\nSTATUS=serving clients");
            assertThat(socket.next()).isEqualTo("STOPPING=1");
        }
    }

    @Test
    void anAbstractNameIsAnAddressToo() throws Throwable {
        var name = "@turtlelab-" + UUID.randomUUID();
        try (var socket = new NotifySocket(name)) {
            SystemdNotifier.from(Map.of("NOTIFY_SOCKET", name)).stopping();
            assertThat(socket.next()).isEqualTo("STOPPING=1");
        }
    }

    @Test
    void aMissingReceiverIsHarmless() {
        var gone = folder.resolve("gone").toString();
        SystemdNotifier.from(Map.of("NOTIFY_SOCKET", gone)).ready("all the same");
        assertThatThrownBy(() -> UnixDatagram.send(gone, "READY=1"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(gone + ": sendto failed, errno 2");
        SystemdNotifier.from(Map.of()).ready("nobody has asked");
    }

    @Test
    void anInvalidAddressIsNamed() {
        for (var none : new String[] {"vsock:2:1234", "notify", "/" + "x".repeat(107), "/"}) {
            assertThatThrownBy(() -> UnixDatagram.send(none, "READY=1"))
                    .isInstanceOf(IOException.class)
                    .hasMessage(none + " is not a Unix socket address");
        }
    }
}

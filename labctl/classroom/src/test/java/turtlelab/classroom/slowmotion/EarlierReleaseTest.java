package turtlelab.classroom.slowmotion;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.labcontrol.ControlSocketServer;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.labctl.fault.control.RelayControlClient;
import turtlelab.labctl.lab.FaultDaemonProcess;
import turtlelab.labctl.lab.LabFolder;

/** Nodes and fault daemons keep running through an upgrade of labctl, and the earlier ones have no long poll. */
class EarlierReleaseTest {
    private static final Duration WAIT = Duration.ofSeconds(9);

    private final List<String> requests = new CopyOnWriteArrayList<>();

    @TempDir
    Path folder;

    private ServerSocketChannel serve(Path directory, String known, String response) throws IOException {
        var server = new LabSocket(Files.createDirectories(directory)).listen();
        ControlSocketServer.open("earlier", server, () -> request -> {
            requests.add(request);
            return request.equals(known) ? response : ControlSocketServer.NOT_UNDERSTOOD;
        });
        return server;
    }

    @Test
    void aNodeIsPolledAfterItsFirstRefusal() throws IOException {
        try (var _ = serve(folder, "look 0 0", "{\"failures\":7}");
                var node = new InspectorConnection.Local(new LabSocket(folder).connect())) {
            var watch = new RaftStatusWatch(node, () -> {});
            assertThat(watch.await("look 0 0", WAIT).failures()).isEqualTo(7);
            assertThat(watch.await("look 0 0", WAIT).failures()).isEqualTo(7);
        }
        assertThat(requests).containsExactly("watch 9000 look 0 0", "look 0 0", "look 0 0");
    }

    @Test
    void aFaultDaemonIsPolledAfterItsFirstRefusal() throws IOException {
        var daemon = new FaultDaemonProcess(new LabFolder(folder));
        try (var _ = serve(daemon.path(), "news", "{\"messages\":[],\"flows\":[]}");
                var client = new RelayControlClient(daemon)) {
            assertThat(client.awaitTraffic(WAIT).messages()).isEmpty();
            assertThat(client.awaitTraffic(WAIT).messages()).isEmpty();
        }
        assertThat(requests).containsExactly("watch 9000 news", "news", "news");
    }
}

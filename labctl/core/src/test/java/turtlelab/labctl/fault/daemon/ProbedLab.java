package turtlelab.labctl.fault.daemon;

import static turtlelab.common.fixture.Eventually.eventually;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import turtlelab.common.base.Clock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Ports;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.action.DownAction;
import turtlelab.labctl.render.ProgressReporter;

/** A lab of three {@link LinkProbe}s on a real driver, with a real fault daemon. */
final class ProbedLab implements AutoCloseable {

    private static final Duration LIMIT = TestTimeouts.ofSeconds(40);

    final LiveLab live;
    private final List<Socket> sockets = new ArrayList<>();

    /** A connection from one probe to another. */
    record Connection(Socket start, Path end) {
        /** Sends bytes, and returns what {@link #received} will be once they have arrived. */
        long send(int bytes) throws IOException {
            long expected = received() + bytes;
            start.getOutputStream().write(new byte[bytes]);
            return expected;
        }

        long received() {
            return end.toFile().length();
        }

        void awaitReceived(long bytes) {
            eventually(bytes + " bytes have arrived", this::received, it -> it >= bytes);
        }

        /** Whether bytes are still missing after a while. A stalled machine cannot make held bytes arrive. */
        boolean staysBelow(long bytes) throws InterruptedException {
            Clock.SYSTEM.pause(Duration.ofMillis(300));
            return received() < bytes;
        }

        boolean isBroken() {
            try {
                send(1);
                return false;
            } catch (IOException _) {
                return true;
            }
        }

        Duration timeFor(int bytes) throws IOException {
            long before = Clock.SYSTEM.nanos();
            awaitReceived(send(bytes));
            return Clock.SYSTEM.since(before);
        }
    }

    ProbedLab(String driver, Path folder) throws IOException {
        var hostContext = TestLabs.surroundings(folder, Clock.SYSTEM);
        var probe = ShellCommand.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                LinkProbe.class.getName());
        Files.writeString(folder.resolve("bin/etcd"), TestLabs.FAKE_ETCD + "exec " + probe.commandLine() + "\n");
        var state = new LabFolder(folder.resolve(".lab"));
        live = new LiveLab(
                TestLabs.threeTurtles(TestNetwork.allocate()).withDriver(driver).onNetwork("10.231.22"),
                state,
                Drivers.open(driver, state.path()),
                hostContext);
    }

    void create() throws InterruptedException {
        live.folder().record(live.spec());
        live.create(live.spec().nodes(), _ -> {});
        live.faultDaemon().setRelayMode(RelayMode.ALL);
        for (var node : live.spec().nodes()) {
            live.provision(node, BootstrapConfig.newCluster(live.spec(), live.driver()));
            live.launch(node);
        }
        for (int turtle : List.of(1, 2, 3)) {
            eventually("turtle" + turtle + " listens", () -> listens(turtle));
        }
    }

    boolean listens(int turtle) {
        try (var _ = new Socket(address(turtle), Ports.STANDARD.peer());
                var _ = new Socket(address(turtle), Ports.STANDARD.client())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private InetAddress address(int turtle) {
        return InetAddress.ofLiteral(
                live.driver().location(live.spec().node("turtle" + turtle)).address());
    }

    Connection connect(int from, int to) throws IOException {
        var connection = beginConnecting(from, to);
        eventually("turtle%d has reached turtle%d".formatted(from, to), () -> Files.exists(connection.end()));
        return connection;
    }

    Connection beginConnecting(int from, int to) throws IOException {
        var socket = new Socket(address(from), Ports.STANDARD.client());
        socket.setTcpNoDelay(true);
        sockets.add(socket);
        var end = live.folder().path().resolve("turtle" + to, "wire" + sockets.size());
        var out = new DataOutputStream(socket.getOutputStream());
        out.writeUTF(address(to).getHostAddress());
        out.writeUTF(end.toString());
        return new Connection(socket, end);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        new DownAction(live, ProgressReporter.silent(), LIMIT).run();
        for (var socket : sockets) {
            socket.close();
        }
    }
}

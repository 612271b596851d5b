package turtlelab.labctl.fault.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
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
        /** Sends bytes; the result reports whether they have arrived. */
        BooleanSupplier send(int bytes) throws IOException {
            long expected = end.toFile().length() + bytes;
            start.getOutputStream().write(new byte[bytes]);
            return () -> end.toFile().length() >= expected;
        }

        Duration timeFor(int bytes) throws IOException, InterruptedException {
            long before = Clock.SYSTEM.nanos();
            await(send(bytes));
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
        live.folder().record(live.lab());
        live.create(live.lab().nodes(), _ -> {});
        live.faultDaemon().setRelayMode(RelayMode.ALL);
        for (var node : live.lab().nodes()) {
            live.provision(node, BootstrapConfig.newCluster(live.lab(), live.driver()));
            live.launch(node);
        }
        await(() -> IntStream.of(1, 2, 3).allMatch(this::listens));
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
                live.driver().location(live.lab().node("turtle" + turtle)).address());
    }

    Connection connect(int from, int to) throws IOException, InterruptedException {
        var socket = new Socket(address(from), Ports.STANDARD.client());
        socket.setTcpNoDelay(true);
        sockets.add(socket);
        var end = live.folder().path().resolve("turtle" + to, "wire" + sockets.size());
        var out = new DataOutputStream(socket.getOutputStream());
        out.writeUTF(address(to).getHostAddress());
        out.writeUTF(end.toString());
        await(() -> Files.exists(end));
        return new Connection(socket, end);
    }

    static void await(BooleanSupplier condition) throws InterruptedException {
        assertThat(happensWithin(LIMIT, condition)).as("in time").isTrue();
    }

    static boolean happensWithin(Duration limit, BooleanSupplier condition) throws InterruptedException {
        return Deadline.in(limit, Clock.SYSTEM).await(Duration.ofMillis(2), condition);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        new DownAction(live, ProgressReporter.silent(), LIMIT).run();
        for (var socket : sockets) {
            socket.close();
        }
    }
}

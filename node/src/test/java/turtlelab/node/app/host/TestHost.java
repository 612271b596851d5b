package turtlelab.node.app.host;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.slf4j.LoggerFactory;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.NodeConfig;
import turtlelab.node.app.auto.AutoClusterHost;
import turtlelab.node.app.auto.ServerLauncher;
import turtlelab.node.app.flags.FlagParser;
import turtlelab.node.app.flags.FlagSettings;
import turtlelab.node.base.TimeSource;

/** A host of an automatic cluster in this JVM, on an address of its own and with short waits. */
final class TestHost implements AutoCloseable {
    private static final int INTERRUPTS = 6;
    private static final Duration STOP_TIMEOUT = TestTimeouts.ofSeconds(10);

    private final AutoClusterHost host;
    private final Thread thread;
    private final CompletableFuture<Optional<Exception>> result = new CompletableFuture<>();

    private TestHost(String name, AutoClusterHost host) {
        this.host = host;
        this.thread = Thread.ofPlatform().daemon().name(name).unstarted(this::run);
    }

    /** The arguments for host {@code hN}. */
    static List<String> args(Path folder, TestNetwork network, int number) {
        var address = network.address(number);
        return List.of(
                "--hostname=h" + number,
                "--data-dir=" + folder.resolve("h" + number),
                "--client-urls=" + address + ":2379",
                "--server-urls=" + address + ":2380",
                "--heartbeat-interval=" + TestTimeouts.millis(50),
                "--election-timeout=" + TestTimeouts.millis(400),
                "--auto-lease=" + TestTimeouts.seconds(6) + "s",
                "--auto-settle=200ms",
                "--auto-start=" + TestTimeouts.seconds(30) + "s");
    }

    /** Starts a host, with a wrapper around its launcher. */
    static TestHost start(List<String> args, UnaryOperator<ServerLauncher> wrapper) throws Exception {
        var config = NodeConfig.of(FlagSettings.of(FlagParser.parse(args).values(), Map.of()));
        var serverLauncher = wrapper.apply(new EmbeddedNodeLauncher(config, TimeSource.SYSTEM));
        var host = new TestHost(config.name(), AutoClusterHost.of(config.host().orElseThrow(), serverLauncher));
        host.thread.start();
        return host;
    }

    private void run() {
        try {
            host.run(() -> {});
            result.complete(Optional.empty());
        } catch (Exception e) {
            LoggerFactory.getLogger(TestHost.class).warn("{} has ended: {}", thread.getName(), e.toString());
            result.complete(Optional.of(e));
        }
    }

    /** Its failure; empty after a graceful stop. */
    CompletableFuture<Optional<Exception>> result() {
        return result;
    }

    /**
     * Stops it without deregistering. A library may swallow an interrupt while the server starts or
     * stops, so the interrupt is repeated.
     */
    void abandon() throws InterruptedException {
        for (int i = 0; i < INTERRUPTS; i++) {
            thread.interrupt();
            if (thread.join(STOP_TIMEOUT)) return;
        }
        throw new AssertionError(thread.getName() + " does not end");
    }

    @Override
    public void close() throws Exception {
        host.close();
    }
}

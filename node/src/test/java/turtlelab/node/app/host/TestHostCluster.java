package turtlelab.node.app.host;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.membership.auto.AutoClusterKeys;
import turtlelab.node.app.auto.ServerLauncher;

/** Hosts of one automatic cluster, on a network of their own: some in this JVM, some processes. */
final class TestHostCluster implements AutoCloseable {

    private final Path folder;
    private final TestNetwork network = TestNetwork.allocate();
    private final Map<Integer, TestHost> hosts = new TreeMap<>();
    private final List<ServerProcess> processes = new ArrayList<>();

    TestHostCluster(Path folder) {
        this.folder = folder;
    }

    /** Starts {@code hN} in this JVM. */
    TestHost host(int number, String... more) throws Exception {
        return host(number, serverLauncher -> serverLauncher, more);
    }

    /** Likewise, with a wrapper around the host's launcher. */
    TestHost host(int number, UnaryOperator<ServerLauncher> wrapper, String... more) throws Exception {
        var words = new ArrayList<>(TestHost.args(folder, network, number));
        words.addAll(List.of(more));
        var host = TestHost.start(words, wrapper);
        hosts.put(number, host);
        return host;
    }

    /** Starts {@code hN} as a process, so that it can be killed. */
    ServerProcess process(int number, String... more) throws IOException {
        var words = new ArrayList<>(TestHost.args(folder, network, number));
        words.addAll(List.of(more));
        var log = folder.resolve("h%d-%d.log".formatted(number, processes.size()));
        var process = ServerProcess.startTurtled(log, Map.of(), words);
        processes.add(process);
        return process;
    }

    /** Starts a process on the addresses of {@code hN}, with another name and data dir. */
    ServerProcess conflictingProcess(int number) throws IOException {
        var words = new ArrayList<>(TestHost.args(folder.resolve("other"), network, number));
        words.add("--hostname=intruder");
        var process = ServerProcess.startTurtled(folder.resolve("intruder.log"), Map.of(), words);
        processes.add(process);
        return process;
    }

    /** The flag that makes the first host known to another one. */
    String seeds() {
        return "--seeds=" + address(1) + ":2379";
    }

    String address(int number) {
        return network.address(number);
    }

    String client(int number) {
        return "http://" + address(number) + ":2379";
    }

    /** A client for the cluster through all hosts, those in this JVM first. */
    AutoClusterProbe probe() {
        var clients = new ArrayList<>(hosts.keySet().stream().map(this::client).toList());
        for (int number = 1; number <= 5; number++) {
            if (!hosts.containsKey(number)) {
                clients.add(client(number));
            }
        }
        return new AutoClusterProbe(clients);
    }

    void size(String text) throws Exception {
        probe().keys().put(AutoClusterKeys.SIZE_2016, text, 0);
    }

    /** Waits until these are the voters and there are no learners. */
    void awaitVoters(String... names) throws Exception {
        var probe = probe();
        var voters = List.of(names);
        eventually(
                "the members are the voters " + voters, probe::members, it -> AutoClusterProbe.consistsOf(it, voters));
    }

    /** Stops a host gracefully, and forgets it. */
    void leave(int number) throws Exception {
        var host = hosts.remove(number);
        if (host != null) {
            host.close();
        }
    }

    /** Stops all hosts of this JVM gracefully, at the same time. */
    void leaveAll() throws InterruptedException {
        stopAll(TestHost::close);
    }

    /** Stops all hosts of this JVM without deregistering, at the same time. */
    void abandonAll() throws InterruptedException {
        stopAll(TestHost::abandon);
    }

    private interface StopAction {
        void stop(TestHost host) throws Exception;
    }

    private void stopAll(StopAction action) throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var endings = hosts.values().stream()
                    .map(host -> (Callable<Void>) () -> stop(host, action))
                    .toList();
            assertThat(threads.invokeAll(endings))
                    .allSatisfy(it -> assertThat(it).succeedsWithin(Duration.ZERO));
        }
        hosts.clear();
    }

    private static @Nullable Void stop(TestHost host, StopAction action) throws Exception {
        action.stop(host);
        return null;
    }

    @Override
    public void close() throws InterruptedException {
        for (var process : processes) {
            process.close();
        }
        abandonAll();
    }
}

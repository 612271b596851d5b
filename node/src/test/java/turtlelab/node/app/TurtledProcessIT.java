package turtlelab.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.systemd.NotifySocket;

/** Tests that need a real process: exit codes, signals, crashes. */
final class TurtledProcessIT {
    @TempDir
    Path directory;

    private final TestNetwork network = TestNetwork.allocate();

    @Test
    void aNodeSurvivesSigkillWithEverythingAcknowledgedAndExitsOnSigterm() throws Exception {
        var node = new TestNode(directory, network, 1);
        try (var first = start(node.flags(node.entry()))) {
            node.awaitHealth();
            for (int i = 0; i < 50; i++) {
                assertThat(node.put("k" + i, "v" + i)).isTrue();
            }
            first.kill();
            first.exitWithin(10);
        }
        try (var second = start(node.flags(node.entry()))) {
            node.awaitHealth();
            for (int i = 0; i < 50; i++) {
                assertThat(node.get("k" + i)).contains("\"v" + i + "\"");
            }
            assertThat(second.output()).contains("the server is already initialized as member before");
            try (var third = start(node.flags(node.entry()))) {
                assertThat(third.exitWithin(20)).isEqualTo(1);
                assertThat(third.output()).contains("holds the file lock");
            }
            second.stop();
            assertThat(second.exitWithin(20)).isEqualTo(143);
            assertThat(second.output()).contains("stopped gracefully");
        }
    }

    /** For units of {@code Type=notify}; the other members are not running. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void theServiceManagerIsNotifiedOnceItListensEvenWithoutQuorum() throws Throwable {
        var node = new TestNode(directory, network, 1);
        var all = node.entry() + ",other=http://" + network.address(9) + ":2380";
        try (var socket = NotifySocket.in(directory);
                var process = ServerProcess.startTurtled(
                        directory.resolve("notify.log"),
                        Map.of("NOTIFY_SOCKET", directory.resolve("notify").toString()),
                        node.flags(all))) {
            assertThat(socket.next()).isEqualTo("READY=1\nSTATUS=serving clients on http://" + node.host() + ":2379");
            assertThat(node.healthy()).isFalse();
            process.stop();
            assertThat(socket.next()).isEqualTo("STOPPING=1");
            assertThat(process.exitWithin(20)).isEqualTo(143);
        }
    }

    @Test
    void aWrongFlagExitsWithUsageAndAWrongValueWithoutIt() throws Exception {
        try (var unknown = start(List.of("--bogus"));
                var unnamed = start(List.of("--name=x1", "--initial-cluster=a=http://h:1"))) {
            assertThat(unknown.exitWithin(20)).isEqualTo(2);
            assertThat(unknown.output()).contains("flag provided but not defined: -bogus", "Usage:");
            assertThat(unnamed.exitWithin(20)).isEqualTo(1);
            assertThat(unnamed.output())
                    .contains("couldn't find local name \"x1\" in the initial cluster configuration");
        }
    }

    @Test
    void versionAndHelpWorkAsCommands() throws Exception {
        var none = Map.<String, String>of();
        try (var version = ServerProcess.startTurtled(directory.resolve("v"), none, List.of("version"));
                var help = ServerProcess.startTurtled(directory.resolve("h"), none, List.of("help"))) {
            assertThat(version.exitWithin(20)).isZero();
            assertThat(version.output()).contains("etcd Version: 3.5.");
            assertThat(help.exitWithin(20)).isZero();
            assertThat(help.output()).startsWith("Usage:");
        }
    }

    @Test
    void aConflictBetweenFlagAndEnvironmentIsFatal() throws Exception {
        var log = directory.resolve("conflict.log");
        try (var node = ServerProcess.startTurtled(log, Map.of("ETCD_NAME", "y"), List.of("--name", "x"))) {
            assertThat(node.exitWithin(20)).isEqualTo(1);
            assertThat(node.output()).contains("conflicting environment variable \"ETCD_NAME\"");
        }
    }

    @Test
    void aPortInUseIsNamed() throws Exception {
        var node = new TestNode(directory, network, 1);
        try (var holder = new ServerSocket()) {
            holder.bind(new InetSocketAddress(network.address(1), 2379));
            try (var refused = start(node.flags(node.entry()))) {
                assertThat(refused.exitWithin(20)).isEqualTo(1);
                assertThat(refused.output())
                        .contains("listen tcp " + network.address(1) + ":2379: bind: address already in use");
            }
        }
    }

    private ServerProcess start(List<String> flags) throws IOException {
        var log = directory.resolve(System.identityHashCode(flags) + ".log");
        return ServerProcess.startTurtled(log, Map.of(), workingIn(flags));
    }

    /** A node without a data dir of its own must not leave one behind in the sources. */
    private List<String> workingIn(List<String> flags) {
        if (flags.stream().anyMatch(flag -> flag.startsWith("--data-dir"))) {
            return flags;
        }
        var all = new ArrayList<>(flags);
        all.addFirst("--data-dir=" + directory.resolve("data"));
        return all;
    }
}

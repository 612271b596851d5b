package turtlelab.node.app.robustness;

import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;

/** A cluster of {@code turtled} processes that tests can kill and pause. */
final class ProcessCluster implements AutoCloseable {
    private final Path directory;
    private final List<TestNode> nodes = new ArrayList<>();
    private final Map<Integer, ServerProcess> processes = new TreeMap<>();

    private ProcessCluster(Path directory) {
        this.directory = directory;
    }

    /** Returns when all are healthy. */
    static ProcessCluster start(Path directory, int count) throws Exception {
        var network = TestNetwork.allocate();
        var cluster = new ProcessCluster(directory);
        for (int number = 1; number <= count; number++) {
            cluster.nodes.add(new TestNode(directory, network, number));
        }
        for (int i = 0; i < count; i++) {
            cluster.run(i);
        }
        cluster.awaitHealth();
        return cluster;
    }

    List<TestNode> nodes() {
        return nodes;
    }

    /** Those whose processes run. */
    List<TestNode> alive() {
        return processes.keySet().stream().map(nodes::get).toList();
    }

    /** The index of the leader in the list of nodes, once there is one. */
    int leader() {
        return eventually("a node leads", this::findLeader, OptionalInt::isPresent)
                .orElseThrow();
    }

    private OptionalInt findLeader() throws Exception {
        for (int i : processes.keySet()) {
            if (leads(nodes.get(i))) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    /** False also while the node is too busy to respond. */
    private static boolean leads(TestNode node) throws Exception {
        try {
            var status = node.v3("/maintenance/status", "{}");
            var id = status.replaceAll(".*\"member_id\":\"(\\d+)\".*", "$1");
            return status.contains("\"leader\":\"" + id + "\"");
        } catch (HttpTimeoutException _) {
            return false;
        }
    }

    ServerProcess process(int index) {
        return processes.get(index);
    }

    void kill(int index) throws InterruptedException {
        processes.remove(index).close();
    }

    /** Returns when all are healthy again. */
    void restart(int index) throws Exception {
        run(index);
        awaitHealth();
    }

    private void run(int index) throws IOException {
        var node = nodes.get(index);
        var list = nodes.stream().map(TestNode::entry).collect(Collectors.joining(","));
        var log = directory.resolve(node.name() + ".log");
        processes.put(index, ServerProcess.startTurtled(log, Map.of(), node.flags(list)));
    }

    private void awaitHealth() {
        alive().forEach(TestNode::awaitHealth);
    }

    @Override
    public void close() throws InterruptedException {
        for (var process : processes.values()) {
            process.close();
        }
    }
}

package turtlelab.labctl.stage;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.NodeLocation;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.Shell;

/**
 * A driver with fake nodes: files and processes in memory, and an HTTP server on the node's loopback address. Records its calls in order.
 */
public final class RecordingDriver implements Driver, FakeLabCluster, AutoCloseable {

    /** What was done, such as {@code launch turtle1}. */
    public final List<String> acts = new CopyOnWriteArrayList<>();

    /** Daemons of these nodes die as soon as they are launched. */
    public final Set<String> dying = ConcurrentHashMap.newKeySet();

    /**
 * Daemons of these nodes have died, and another process listens on their addresses.
 */
    public final Set<String> replaced = ConcurrentHashMap.newKeySet();

    /** The machines of these nodes die when their daemon is to be launched. */
    public final Set<String> lost = ConcurrentHashMap.newKeySet();

    /**
 * Daemons of these nodes ignore SIGTERM.
 */
    public final Set<String> ignoringSigterm = ConcurrentHashMap.newKeySet();

    /**
 * These nodes cannot be created.
 */
    public final Set<String> placeless = ConcurrentHashMap.newKeySet();

    /**
 * How many more times each node reports itself unhealthy.
 */
    public final Map<String, Integer> complaints = new ConcurrentHashMap<>();

    /**
 * How many more status requests each node fails to respond to.
 */
    public final Map<String, Integer> silences = new ConcurrentHashMap<>();

    /**
 * These nodes were removed from the cluster; their daemons exit when they learn of it.
 */
    public final Set<String> outcasts = ConcurrentHashMap.newKeySet();

    /**
 * These nodes were bootstrapped as a separate cluster.
 */
    public final Set<String> strangers = ConcurrentHashMap.newKeySet();

    /**
 * The initial members, whether they have ever run or not.
 */
    public final Set<NodeSpec> founders = ConcurrentHashMap.newKeySet();

    /**
 * The number of status requests left before a leader is elected.
 */
    public final AtomicInteger questionsToElection = new AtomicInteger();

    /**
 * Whether a node has exclusive use of its address.
 */
    public boolean keepsAddresses;

    /**
 * The hosts of learners.
 */
    public final Set<String> learners = ConcurrentHashMap.newKeySet();

    /**
 * Nodes with a CORRUPT alarm.
 */
    public final Set<String> corrupt = ConcurrentHashMap.newKeySet();

    /**
 * Whether nodes were created outside labctl.
 */
    public boolean findsNodes;

    public final Set<DriverCapability> capabilities = EnumSet.of(DriverCapability.KILL, DriverCapability.PAUSE);
    final Map<String, String> files = new ConcurrentHashMap<>();
    private final Map<NodeSpec, RunningNode> alive = new ConcurrentHashMap<>();
    private final Set<NodeSpec> members = ConcurrentHashMap.newKeySet();
    private final AtomicLong pids = new AtomicLong(100);

    private record RunningNode(NodeProcess process, FakeLabNode server) {}

    @Override
    public String name() {
        return "recording";
    }

    @Override
    public Set<DriverCapability> capabilities() {
        return capabilities;
    }

    /** As on a virtual machine, but on the node's loopback address. */
    @Override
    public NodeLocation location(NodeSpec node) {
        var home = Path.of("/nodes", node.name());
        return new NodeLocation(
                node.local(),
                List.of("localhost"),
                home.resolve("turtled.conf"),
                Path.of("/var/lib/etcd/default.etcd"),
                home.resolve(node.name() + ".log"),
                home.resolve("provisioned"));
    }

    @Override
    public void create(List<NodeSpec> nodes, Consumer<String> progress) {
        for (var node : nodes) {
            acts.add("create " + node.name());
            if (placeless.contains(node.name())) {
                throw new CommandFailedException(ShellCommand.of("create", node.name()), "no room");
            }
        }
    }

    @Override
    public boolean hasExternalNodes() {
        return findsNodes;
    }

    @Override
    public boolean reservesAddresses() {
        return keepsAddresses;
    }

    @Override
    public long leader() {
        return questionsToElection.getAndUpdate(left -> Math.max(0, left - 1)) > 0
                ? 0
                : FakeLabCluster.super.leader();
    }

    @Override
    public boolean reportsUnhealthy(NodeSpec node) {
        return countDown(complaints, node);
    }

    @Override
    public String clusterId(NodeSpec node) {
        return strangers.contains(node.name()) ? "bad" : "c1";
    }

    @Override
    public boolean isUnresponsive(NodeSpec node) {
        return countDown(silences, node);
    }

    private static boolean countDown(Map<String, Integer> times, NodeSpec node) {
        int left = times.getOrDefault(node.name(), 0);
        times.put(node.name(), Math.max(0, left - 1));
        return left > 0;
    }

    @Override
    public List<NodeSpec> unstartedMembers() {
        return founders.stream().filter(node -> !members.contains(node)).toList();
    }

    @Override
    public void destroy(List<NodeSpec> nodes) {
        for (var node : nodes) {
            acts.add("destroy " + node.name());
            files.keySet().removeIf(file -> file.startsWith("/nodes/" + node.name() + "/"));
        }
    }

    @Override
    public Shell shell(NodeSpec node) {
        return new RecordingShell(this);
    }

    @Override
    public void launch(NodeSpec node, ShellCommand daemon) {
        if (lost.contains(node.name())) {
            throw new MachineLostException("the machine %s is gone".formatted(node.name()));
        }
        acts.add("launch " + node.name());
        files.put(location(node).log().toString(), "daemon: " + daemon.commandLine() + "\n");
        members.add(node);
        if (!dying.contains(node.name()) && !outcasts.contains(node.name())) {
            var process = new NodeProcess(pids.incrementAndGet(), false, 50L << 20);
            alive.put(node, new RunningNode(process, new FakeLabNode(node, 2379, this)));
        }
    }

    @Override
    public Optional<NodeProcess> process(NodeSpec node) {
        return Optional.ofNullable(alive.get(node))
                .filter(_ -> !replaced.contains(node.name()))
                .map(RunningNode::process);
    }

    @Override
    public List<NodeSpec> running() {
        return alive.keySet().stream().sorted(Comparator.comparing(NodeSpec::name)).toList();
    }

    @Override
    public List<NodeSpec> members() {
        return members.stream()
                .filter(node -> !outcasts.contains(node.name()))
                .sorted(Comparator.comparing(NodeSpec::name))
                .toList();
    }

    @Override
    public void remove(long id) {
        members.stream()
                .filter(node -> id(node.local()) == id)
                .forEach(node -> acts.add("remove member " + node.name()));
        members.removeIf(node -> id(node.local()) == id);
    }

    @Override
    public boolean isCorrupt(NodeSpec node) {
        return corrupt.contains(node.name());
    }

    @Override
    public void disarm(long id) {
        corrupt.removeIf(name -> running().stream().anyMatch(it -> matches(it, name, id)));
    }

    private boolean matches(NodeSpec node, String name, long id) {
        return node.name().equals(name) && id(node.local()) == id;
    }

    @Override
    public Set<String> learners() {
        return learners;
    }

    void signal(String signal, long pid) {
        for (var instance : alive.entrySet()) {
            if (instance.getValue().process().pid() == pid) {
                signal(signal, instance.getKey(), instance.getValue());
            }
        }
    }

    private void signal(String signal, NodeSpec node, RunningNode instance) {
        acts.add("SIG%s %s".formatted(signal, node.name()));
        var process = instance.process();
        switch (signal) {
            case "STOP" -> alive.put(node, new RunningNode(paused(process, true), instance.server()));
            case "CONT" -> alive.put(node, new RunningNode(paused(process, false), instance.server()));
            case "TERM" -> handleSigterm(node, instance);
            case "KILL" -> exit(node, instance);
            default -> throw new IllegalArgumentException(signal);
        }
    }

    private static NodeProcess paused(NodeProcess process, boolean paused) {
        return new NodeProcess(process.pid(), paused, process.residentBytes());
    }

    private void handleSigterm(NodeSpec node, RunningNode instance) {
        if (!ignoringSigterm.contains(node.name())) {
            exit(node, instance);
        }
    }

    private void exit(NodeSpec node, RunningNode instance) {
        instance.server().close();
        alive.remove(node);
    }

    @Override
    public void close() {
        alive.forEach(this::exit);
    }
}

package turtlelab.features.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.membership.auto.AutoClusterKeys;
import turtlelab.drivers.exec.FileTree;
import turtlelab.labctl.auto.AutoClusterClient;
import turtlelab.labctl.auto.AutoClusterDemo;
import turtlelab.labctl.auto.HostRow;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.ProgramLocator;

/**
 * A fixture of automatic-cluster hosts, each a process on its own address. They are reused by the
 * next scenario while all are running. Not thread-safe.
 */
public final class AutoHostsFixture {
    private static final AutoHostsFixture INSTANCE = new AutoHostsFixture();

    /** Data and logs, kept for inspection until the next hosts start or the build is cleaned. */
    private static final Path FOLDER = Path.of("target", "volunteers").toAbsolutePath();

    /** These requests are sent only once, so the timeout must outlast a stall of the machine. */
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(10);

    private final Map<String, ServerProcess> hosts = new TreeMap<>();
    private TestNetwork network;

    private AutoHostsFixture() {}

    public static AutoHostsFixture theHosts() {
        return INSTANCE;
    }

    /** Starts the hosts; if that many already run, only sets the target size. */
    public void startHosts(int count, int size) throws IOException, InterruptedException {
        if (hosts.size() == count && hosts.values().stream().allMatch(ServerProcess::isAlive)) {
            cluster().size(size);
            return;
        }
        clear();
        var program = ProgramLocator.ofThisMachine(System.getenv()).daemon(Engine.TURTLED);
        AutoClusterDemo.prepare(program, _ -> {});
        network = TestNetwork.allocate();
        FileTree.remove(FOLDER);
        Files.createDirectories(FOLDER);
        for (int number = 1; number <= count; number++) {
            hosts.put("h" + number, start(List.of(program.toString()), number, size));
        }
    }

    private ServerProcess start(List<String> program, int number, int size) {
        var command = new ArrayList<>(program);
        command.addAll(List.of("--hostname", "h" + number));
        command.addAll(List.of("--client-urls", client(number)));
        command.addAll(List.of("--server-urls", "http://" + address(number) + ":2380"));
        command.addAll(List.of("--data-dir", FOLDER.resolve("h" + number).toString()));
        // A short lease expires while JVMs start on a busy machine, and members then come and go.
        var lease = TestTimeouts.ofSeconds(5).toSeconds() + "s";
        command.addAll(List.of("--auto-lease", lease, "--auto-settle", "1s"));
        command.addAll(number == 1 ? List.of("--ideal-cluster-size", "" + size) : List.of("--seeds", client(1)));
        return ServerProcess.start(FOLDER.resolve("h" + number + ".log"), Map.of(), command);
    }

    private String address(int number) {
        return network.address(number);
    }

    private String client(int number) {
        return "http://" + address(number) + ":2379";
    }

    private List<String> clients() {
        return hosts.entrySet().stream()
                .filter(it -> it.getValue().isAlive())
                .map(it -> client(Integer.parseInt(it.getKey().substring(1))))
                .toList();
    }

    /** The cluster, reached through the running hosts. */
    public AutoClusterClient cluster() {
        return new AutoClusterClient(clients(), ClientCredentials.NONE);
    }

    /** The hosts in a state. */
    public List<String> inState(String state) throws InterruptedException {
        return cluster().snapshot().hosts().stream()
                .filter(it -> it.state().equals(state))
                .map(HostRow::name)
                .toList();
    }

    /** Writes the size key directly, as any client can. */
    public void write(String size) throws IOException, GatewayException {
        keys().put(AutoClusterKeys.SIZE_2016, size, 0);
    }

    private RemoteKeySpace keys() {
        return new RemoteKeySpace(new GatewayCluster(clients(), TIMEOUT));
    }

    /** Sends SIGKILL to the leader's host and returns its name. */
    public String killLeader() throws IOException, GatewayException, InterruptedException {
        var cluster = new GatewayCluster(clients(), TIMEOUT);
        var leader = cluster.status().leader();
        var name = cluster.members().stream()
                .filter(it -> it.id() == leader)
                .findFirst()
                .orElseThrow()
                .name();
        var process = hosts.get(name);
        if (process == null) {
            throw new IllegalStateException("no host " + name);
        }
        process.close();
        return name;
    }

    /** Stops all hosts. */
    public void clear() throws InterruptedException {
        hosts.values().forEach(ServerProcess::close);
        hosts.clear();
    }
}

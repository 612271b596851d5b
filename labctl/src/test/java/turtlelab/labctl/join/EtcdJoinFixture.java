package turtlelab.labctl.join;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import turtlelab.common.base.Clock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.fixture.RealComponents;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.http.SimpleHttp;
import turtlelab.labctl.discovery.DiscoveryServer;
import turtlelab.labctl.discovery.DiscoveryTokenStore;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;

/**
 * A fixture of real etcd nodes configured only by the output of {@code labctl join}, and their
 * discovery service.
 */
final class EtcdJoinFixture implements AutoCloseable {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(15);

    private final Path folder;
    private final TestNetwork network = TestNetwork.allocate();
    private final DiscoveryServer service;
    private final Map<String, ServerProcess> running = new HashMap<>();
    private final RecordingDriver driver = new RecordingDriver();
    final String url;

    EtcdJoinFixture(Path folder, int size) throws Exception {
        this.folder = folder;
        var settings = new DiscoveryTokenStore.Settings(Duration.ofHours(1), Duration.ZERO);
        service = DiscoveryServer.open(
                new InetSocketAddress(host(100), 0),
                "",
                new DiscoveryTokenStore(settings, Clock.SYSTEM),
                DiscoveryServer.Faults.NONE,
                Clock.SYSTEM);
        url = SimpleHttp.send(SimpleHttp.Request.get(service.url() + "/new?size=" + size), TIMEOUT)
                .body();
    }

    String host(int number) {
        return network.address(number);
    }

    String peer(int number) {
        return "http://%s:2380".formatted(host(number));
    }

    String client(int number) {
        return "http://%s:2379".formatted(host(number));
    }

    Path data(int number) {
        return folder.resolve("n" + number + ".etcd");
    }

    /** Runs {@code labctl join} for a node on its usual address. */
    LabctlRun join(int number, String strategy, String... more) {
        var words = new ArrayList<>(List.of(
                "join",
                "--name=n" + number,
                "--data-dir=" + data(number),
                "--join-strategy=" + strategy,
                "--dead-after=600ms"));
        words.addAll(List.of(more));
        if (!words.contains("-o")) {
            words.addAll(List.of("-o", "flags"));
        }
        if (words.stream().noneMatch(it -> it.contains("peer-urls"))) {
            words.add("--initial-advertise-peer-urls=" + peer(number));
        }
        if (words.stream().noneMatch(it -> it.contains("discovery") || it.contains("seeds"))) {
            words.add("--discovery=" + url);
        }
        return LabctlRun.labctl(folder, driver, words.toArray(String[]::new));
    }

    /** Joins and starts etcd with the printed flags. */
    String joinAndStart(int number, String strategy, String... more) {
        var labctlRun = join(number, strategy, more);
        assertThat(labctlRun.exitCode()).as(labctlRun.err()).isZero();
        start(number, labctlRun.out().strip());
        return labctlRun.out();
    }

    void start(int number, String flags) {
        start(number, List.of(), List.of(flags.split(" ")), Map.of());
    }

    /** What {@code -o env} printed, by way of a shell. */
    private void startFromEnv(int number, String text) {
        var shell = List.of("/bin/sh", "-c", "set -a; eval \"$0\"; exec \"$@\"", text);
        start(number, shell, List.of(), Map.of());
    }

    /** What {@code -o dropin} printed, as systemd reads it. */
    private void startFromDropIn(int number, String text) {
        var variables = new HashMap<String, String>();
        Pattern.compile("(?m)^Environment=\"([A-Z_]+)=(.*)\"$")
                .matcher(text)
                .results()
                .forEach(it -> variables.put(it.group(1), it.group(2).replace("%%", "%")));
        start(number, List.of(), List.of(), variables);
    }

    private void start(int number, List<String> before, List<String> flags, Map<String, String> environment) {
        var words = new ArrayList<>(before);
        words.addAll(List.of(RealComponents.etcd(), "--enable-v2"));
        words.addAll(flags);
        words.add("--listen-peer-urls=" + peer(number));
        words.add("--listen-client-urls=" + client(number));
        words.add("--advertise-client-urls=" + client(number));
        words.add("--heartbeat-interval=50");
        words.add("--election-timeout=500");
        var log = folder.resolve("n" + number + ".log");
        running.put("n" + number, ServerProcess.start(log, environment, words));
    }

    void kill(int number) {
        running.remove("n" + number).close();
    }

    void wipe(int number) throws Exception {
        kill(number);
        try (var files = Files.walk(data(number))) {
            for (var file : files.sorted(java.util.Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    void awaitHealthy(int... numbers) throws InterruptedException {
        for (int number : numbers) {
            running.get("n" + number).awaitHealthy(client(number));
        }
    }

    /** Bootstraps a cluster of three, each node from a different output format. */
    void bootstrap(String strategy) throws InterruptedException {
        assertThat(joinAndStart(1, strategy)).contains("-initial-cluster-state=new");
        startFromEnv(2, printed(2, strategy, "env"));
        startFromDropIn(3, printed(3, strategy, "dropin"));
        awaitHealthy(1, 2, 3);
    }

    private String printed(int number, String strategy, String form) {
        var labctlRun = join(number, strategy, "-o", form);
        assertThat(labctlRun.exitCode()).as(labctlRun.err()).isZero();
        return labctlRun.out();
    }

    GatewayCluster cluster() {
        return new GatewayCluster(
                running.keySet().stream()
                        .map(it -> client(Integer.parseInt(it.substring(1))))
                        .toList(),
                TIMEOUT);
    }

    List<RemoteMember> members() throws Exception {
        return cluster().members();
    }

    RemoteMember member(String name) throws Exception {
        return members().stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Adds a learner by hand; etcd refuses until all members have been connected for 5 s. */
    void add(int number) {
        eventually(
                "etcd accepts the learner n" + number,
                () -> cluster().add(List.of(peer(number)), true),
                Objects::nonNull);
    }

    /** Waits until this many members have started and all are voters. */
    void awaitVoters(int count) {
        eventually(
                "the members are " + count + " started voters",
                this::members,
                all -> all.size() == count && all.stream().allMatch(it -> it.started() && !it.learner()));
    }

    @Override
    public void close() {
        running.values().forEach(ServerProcess::close);
        service.close();
        driver.close();
    }
}

package turtlelab.features.joining;

import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import turtlelab.common.base.Clock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.discovery.DiscoveryUrl;
import turtlelab.common.discovery.V2DiscoveryRegistry;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.http.SimpleHttp;
import turtlelab.common.membership.join.JoinJournal;
import turtlelab.common.membership.join.JoinRequest;
import turtlelab.common.membership.join.JoinResult;
import turtlelab.common.membership.join.JoinStrategy;
import turtlelab.common.membership.join.Joiner;
import turtlelab.common.membership.join.LearnerPromotion;
import turtlelab.common.membership.join.MemberSources;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.lab.RunSettings;
import turtlelab.labctl.discovery.DiscoveryServer;
import turtlelab.labctl.discovery.DiscoveryTokenStore;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.lab.action.DownAction;
import turtlelab.labctl.lab.action.StartAction;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A fixture with a discovery service, one token, and nodes that know only its URL. It always runs
 * as local processes, on addresses separate from other scenarios. Not thread-safe.
 */
public final class DiscoveryLabFixture implements AutoCloseable {
    private static final TestNetwork NETWORK = TestNetwork.allocate();

    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(2);

    /** For a service that has just started in this process while other labs run. */
    private static final Duration FIRST_RESPONSE_TIMEOUT = TestTimeouts.ofSeconds(20);

    private static final Duration HEALTHY_WITHIN = TestTimeouts.ofSeconds(60);
    private static final Duration PROMOTE_TIMEOUT = TestTimeouts.ofSeconds(40);

    private static final Duration DOWN_WITHIN = TestTimeouts.ofSeconds(5);
    private static final int CLIENT_PORT = 2379;

    private final DiscoveryServer service;
    private final String token;
    private final LiveLab lab;

    /** Opens the service and makes a token for so many nodes. */
    public DiscoveryLabFixture(int size) throws IOException {
        var settings = new DiscoveryTokenStore.Settings(Duration.ofHours(1), Duration.ZERO);
        service = DiscoveryServer.open(
                new InetSocketAddress(NETWORK.address(100), 0),
                "",
                new DiscoveryTokenStore(settings, Clock.SYSTEM),
                DiscoveryServer.Faults.NONE,
                Clock.SYSTEM);
        var request = SimpleHttp.Request.get(service.url() + "/new?size=" + size);
        token = SimpleHttp.send(request, FIRST_RESPONSE_TIMEOUT).body();
        var home = ProgramLocator.home().orElse(Path.of(".."));
        var nodes = IntStream.rangeClosed(1, size)
                .mapToObj(DiscoveryLabFixture::node)
                .toList();
        var file = LabFile.read(home.resolve(LabFile.NAME));
        lab = LiveLab.on(
                file.withDriver("local")
                        .withEngine(RunSettings.current().spec().engine())
                        .withNodes(nodes),
                new LabFolder(home.resolve("features/target/token-lab-"
                        + RunSettings.current().spec().engine())));
    }

    /** Starts the nodes at once, and waits until all are healthy. */
    public void startAll() throws InterruptedException {
        var nodes = lab.spec().nodes();
        new DownAction(lab, ProgressReporter.silent(), DOWN_WITHIN).run(); // what an earlier run has left
        lab.prepare(_ -> {});
        lab.folder().record(lab.spec());
        lab.create(nodes, _ -> {});
        for (var node : nodes) {
            lab.provision(node, BootstrapConfig.discovery(Map.of("ETCD_DISCOVERY", token)));
        }
        new StartAction(lab, ProgressReporter.silent(), HEALTHY_WITHIN).run(nodes);
    }

    private static NodeSpec node(int number) {
        return new NodeSpec("turtle" + number, NETWORK.address(number), "10.0.92." + number);
    }

    /** Joins one more node with this strategy, and starts it if it is admitted. */
    public JoinResult join(String strategy, int maxMembers) throws InterruptedException {
        var node = node(lab.spec().nodes().size() + 1);
        var localNode =
                new JoinRequest.LocalNode(node.name(), List.of(lab.urls(node).peer()), true, Optional.empty());
        var options = new JoinRequest.Options(JoinStrategy.parse(strategy).orElseThrow(), true, false);
        var limits = new JoinRequest.Limits(maxMembers, CLIENT_PORT, Duration.ofMillis(600), TIMEOUT);
        var registry = new V2DiscoveryRegistry(DiscoveryUrl.parse(token));
        var joiner = new Joiner(
                MemberSources.service(registry, token),
                new JoinRequest(localNode, options, limits, ClientCredentials.NONE),
                Clock.SYSTEM,
                new JoinJournal());
        var result = joiner.run();
        if (result instanceof JoinResult.Join joined) {
            start(node, joined);
        }
        return result;
    }

    private void start(NodeSpec node, JoinResult.Join joined) throws InterruptedException {
        lab.createJoining(node, joined.initialCluster());
        lab.launch(node);
        var why = LearnerPromotion.of(joined, ClientConfig.of(List.of(), TIMEOUT), Clock.SYSTEM)
                .await(joined.id(), PROMOTE_TIMEOUT);
        if (why.isPresent()) {
            throw new AssertionError(node.name() + " gets no vote: " + why.get());
        }
    }

    /**
     * The number of started voting members, once it is as expected. An etcd
     * 3.4 member reports only its local view.
     */
    public long voters(int expected) throws IOException, GatewayException, InterruptedException {
        return eventually(expected + " members vote", this::voters, it -> it == expected);
    }

    private long voters() throws IOException, GatewayException {
        var cluster = new GatewayCluster(List.of(lab.endpoints().split(",")), TIMEOUT);
        return cluster.members().stream()
                .filter(RemoteMember::started)
                .filter(it -> !it.learner())
                .count();
    }

    /** How many the service lists. */
    public int listed() throws IOException {
        var request = SimpleHttp.Request.get(token);
        var body = SimpleHttp.send(request, TestTimeouts.ofSeconds(30)).body();
        return body.split("\"value\"", -1).length - 1;
    }

    @Override
    public void close() throws InterruptedException {
        new DownAction(lab, ProgressReporter.silent(), DOWN_WITHIN).run();
        service.close();
    }
}

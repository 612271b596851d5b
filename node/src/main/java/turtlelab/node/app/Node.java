package turtlelab.node.app;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.app.join.LearnerPromoter;
import turtlelab.node.app.maintenance.MaintenanceTasks;
import turtlelab.node.app.snapshot.EtcdDataDirImporter;
import turtlelab.node.base.Closer;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.runtime.RaftConsensus;
import turtlelab.node.consensus.wal.WalMetrics;
import turtlelab.node.discovery.DataDir;
import turtlelab.node.discovery.DiscoveryMethod;
import turtlelab.node.grpc.ClientCallLog;
import turtlelab.node.http.ClientPort;
import turtlelab.node.labcontrol.LabControlServer;
import turtlelab.node.labcontrol.RaftInspector;
import turtlelab.node.labcontrol.UnsyncedDisk;
import turtlelab.node.lease.V2Expiry;
import turtlelab.node.member.ClockDriftProber;
import turtlelab.node.member.ClusterVersionMonitor;
import turtlelab.node.member.MemberPublisher;
import turtlelab.node.member.MemberService;
import turtlelab.node.replica.Replica;
import turtlelab.node.transport.http.PeerRoutes;

/** A running node: all its components, opened in order and closed in reverse. */
public final class Node implements AutoCloseable {
    private static final Duration TRANSFER_TIMEOUT = Duration.ofMillis(700);

    private final Replica replica;
    private final MemberService members;
    private final RaftInspector inspector;
    private final ShutdownCause shutdown;
    private final Closer opened;

    private Node(
            Replica replica, MemberService members, RaftInspector inspector, ShutdownCause shutdown, Closer opened) {
        this.replica = replica;
        this.members = members;
        this.inspector = inspector;
        this.shutdown = shutdown;
        this.opened = opened;
    }

    /**
     * Starts a node; on return its ports are open, whether or not there is a leader yet.
     *
     * @throws NodeStartException when it must not start with this configuration
     * @throws IOException when a port, a file or the data dir cannot be used; the message says
     *     which
     */
    public static Node start(NodeConfig config, TimeSource time) throws Exception {
        return open(
                config,
                time,
                new LabControlServer(Map.of(), config.directories().data()));
    }

    static Node start(NodeConfig config, LabControlServer lab) throws Exception {
        return open(config, lab.time(), lab);
    }

    private static Node open(NodeConfig config, TimeSource time, LabControlServer lab) throws Exception {
        var disk = config.directories().synced() ? lab.disk() : new UnsyncedDisk(lab.disk());
        try (var opening = new Closer()) {
            var shutdown = new ShutdownCause(config.directories().data(), time);
            var factory = NodeFactory.of(config, time, shutdown);
            new EtcdDataDirImporter(
                            config.directories().data(), config.directories().wal())
                    .run();
            var data = opening.add(DataDir.open(config.directories().data()));
            var calls = factory.peerCalls();
            var identity = IdentityResolver.identify(
                    config, data, calls, factory.security().credentials());
            var validator = factory.validator(identity, data);
            var storage = factory.storage(data, disk, identity, validator);
            var replica = opening.add(factory.replica(identity, storage, validator));
            var maintenance = config.behaviour().maintenance();
            refuseIf(MaintenanceTasks.checkAtStartup(maintenance, replica, calls));
            var metrics = new WalMetrics(time);
            var log = opening.add(factory.wal(identity, replica, disk, metrics));
            validator.adopt(log);
            var binding = factory.transportBinding(identity);
            var network = opening.add(factory.transport(identity, binding));
            var members = factory.members(replica, network, calls);
            var lessor = opening.add(factory.lessor(replica));
            var routes = new PeerRoutes(
                    replica, members, lessor, time, config.behaviour().info());
            opening.add(factory.peerPort(network, routes));
            var engine = factory.engine(replica, log, network, binding.traffic(), lab.rules());
            opening.add(() -> engine.transferAndClose(lab.reset().isRequested() ? Duration.ZERO : TRANSFER_TIMEOUT));
            replica.connect(engine);
            binding.connect(lab.sinkFor(engine));
            var watchHub = opening.add(factory.watches(replica));
            var v2 = factory.v2(replica, members, binding.traffic());
            factory.metrics(replica, metrics, binding.traffic());
            // Report a port in use before anything else starts.
            var port = opening.add(factory.clientPort(replica, members, lessor, watchHub, v2));
            opening.add(v2);
            engine.start();
            opening.add(MaintenanceTasks.start(maintenance, replica, calls, time));
            lessor.start();
            opening.add(V2Expiry.start(replica, time));
            opening.add(LeaderStatusLogger.start(replica, network));
            opening.add(ClusterVersionMonitor.start(replica, network));
            opening.add(ClockDriftProber.start(replica, network, calls, time));
            startMembershipTasks(opening, config, replica, members);
            opening.add(factory.reconciler(replica));
            var inspector = createInspector(engine, replica, port, time);
            return new Node(replica, members, inspector, shutdown, opening.keep());
        }
    }

    private static RaftInspector createInspector(
            RaftConsensus engine, Replica replica, ClientPort port, TimeSource time) {
        var calls = new ClientCallLog(time, engine.activity()::signal);
        port.observeWith(calls);
        return new RaftInspector(engine, replica, port::failures, calls);
    }

    private static void startMembershipTasks(
            Closer opening, NodeConfig config, Replica replica, MemberService members) {
        var clientUrls = config.urls().advertiseClient().texts();
        opening.add(MemberPublisher.start(replica, config.name(), clientUrls));
        if (config.discovery() instanceof DiscoveryMethod.Elastic) {
            opening.add(LearnerPromoter.start(replica, members));
        }
    }

    private static void refuseIf(Optional<String> reason) throws NodeStartException {
        if (reason.isPresent()) {
            throw new NodeStartException(reason.get());
        }
    }

    /** Completes when this node must stop on its own. */
    public CompletableFuture<ShutdownCause.Reason> shutdownReason() {
        return shutdown.reason();
    }

    public Replica replica() {
        return replica;
    }

    /** The inspector through which a lab observes this node. */
    RaftInspector inspector() {
        return inspector;
    }

    public MemberService members() {
        return members;
    }

    /** Rejects new work, transfers leadership, finishes and syncs accepted work, and stops. */
    @Override
    public void close() throws Exception {
        opened.close();
    }
}

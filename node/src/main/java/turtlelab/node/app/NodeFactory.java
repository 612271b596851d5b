package turtlelab.node.app;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.app.security.SecurityConfig;
import turtlelab.node.auth.SimpleTokens;
import turtlelab.node.auto.ReconcileLoop;
import turtlelab.node.base.DurationHistogram;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.engine.EngineConfig;
import turtlelab.node.consensus.raft.RaftConfig;
import turtlelab.node.consensus.raft.RaftLimits;
import turtlelab.node.consensus.raft.RaftRules;
import turtlelab.node.consensus.runtime.EngineRuntime;
import turtlelab.node.consensus.runtime.RaftConsensus;
import turtlelab.node.consensus.wal.LogStore;
import turtlelab.node.consensus.wal.Wal;
import turtlelab.node.consensus.wal.WalMetrics;
import turtlelab.node.discovery.DataDir;
import turtlelab.node.discovery.DataDirValidator;
import turtlelab.node.discovery.NodeIdentity;
import turtlelab.node.grpc.RequestLimits;
import turtlelab.node.grpc.ResponseMemoryPool;
import turtlelab.node.http.ClientPort;
import turtlelab.node.http.ClientServices;
import turtlelab.node.http.RouteModule;
import turtlelab.node.http.metrics.MetricsEndpoint;
import turtlelab.node.http.v2.V2Api;
import turtlelab.node.labcontrol.DiskLayer;
import turtlelab.node.lease.Lessor;
import turtlelab.node.listener.ConnectionMux;
import turtlelab.node.listener.ListenAddresses;
import turtlelab.node.listener.PortConfig;
import turtlelab.node.listener.ProtocolMatcher;
import turtlelab.node.listener.ProtocolRoute;
import turtlelab.node.member.MemberService;
import turtlelab.node.member.ReplicatedMembers;
import turtlelab.node.replica.LocalReplica;
import turtlelab.node.replica.ReplicaSettings;
import turtlelab.node.replica.StateTooLargeException;
import turtlelab.node.storage.Storage;
import turtlelab.node.storage.files.DiskFolder;
import turtlelab.node.transport.LocalPeer;
import turtlelab.node.transport.PeerListener;
import turtlelab.node.transport.PeerMetrics;
import turtlelab.node.transport.PeerTransport;
import turtlelab.node.transport.http.HttpLeaseForwarder;
import turtlelab.node.transport.http.PeerHttpClient;
import turtlelab.node.transport.http.PeerRoutes;
import turtlelab.node.transport.stats.AppendTraffic;
import turtlelab.node.transport.stats.CountedTransport;
import turtlelab.node.watch.WatchHub;

/** A factory that builds a node's components from its configuration; {@link Node} wires them. */
record NodeFactory(
        NodeConfig config,
        TimeSource time,
        ShutdownCause shutdown,
        PrometheusRegistry registry,
        SecurityConfig.Loaded security,
        ResponseMemoryPool responses) {
    private static final Logger LOG = LoggerFactory.getLogger(NodeFactory.class);
    private static final int TICKS_PER_HEARTBEAT = 10;

    private static final int SNAPSHOT_CHUNK_BYTES = 256 << 10;

    /** What etcd keeps for slow followers; a smaller {@code --snapshot-count} keeps less. */
    private static final int MAX_KEPT_ENTRIES = 5_000;

    /** Loads certificates and keys, so that errors are reported before the data dir is touched. */
    static NodeFactory of(NodeConfig config, TimeSource time, ShutdownCause shutdown) throws IOException {
        var security = config.security()
                .open(config.urls().listenClient(), config.urls().listenPeer(), time);
        var responses = new ResponseMemoryPool(requestLimits(config));
        return new NodeFactory(config, time, shutdown, new PrometheusRegistry(), security, responses);
    }

    DataDirValidator validator(NodeIdentity identity, DataDir data) {
        var policy = DataDirValidator.Policy.STRICT;
        if (config.behaviour().forceNewCluster()) {
            policy = DataDirValidator.Policy.FORCE_NEW_CLUSTER;
        } else if (!config.directories().synced()) {
            policy = DataDirValidator.Policy.NO_FSYNC;
        }
        return new DataDirValidator(identity, data, config.directories().wal(), policy);
    }

    /** Checks the data directory, and only then writes to it. */
    Storage storage(DataDir data, DiskLayer disk, NodeIdentity identity, DataDirValidator validator)
            throws IOException {
        validator.check();
        data.adopt(identity);
        return Storage.open(disk.forState(new DiskFolder(data.member().toAbsolutePath())), DataDirValidator.STATE_FILE);
    }

    Wal wal(NodeIdentity identity, LocalReplica replica, DiskLayer disk, WalMetrics metrics) throws IOException {
        var wal = new WalInitializer(config.directories().wal(), disk);
        if (config.behaviour().forceNewCluster()) {
            wal.forceNewCluster(identity, replica.recovered());
        }
        // As in etcd, a sync that is skipped is not counted.
        var unsynced = new WalMetrics(time, DurationHistogram.ofDisk(), metrics.writtenBytes());
        return wal.open(identity, replica.recovered(), config.directories().synced() ? metrics : unsynced);
    }

    /** Takes over the storage, and closes it on failure. */
    LocalReplica replica(NodeIdentity identity, Storage storage, DataDirValidator validator) throws IOException {
        var settings = new ReplicaSettings(
                identity.member(),
                identity.cluster(),
                config.behaviour().timing().election(),
                config.behaviour().maintenance().quotaBytes(),
                requestLimits(config).maxRequestBytes(),
                config.behaviour().timing().slowApply(),
                time,
                shutdown);
        try {
            validator.adopt(storage);

            var replica = LocalReplica.open(settings, storage);
            if (security.authenticator().tokens().orElse(null) instanceof SimpleTokens tokens) {
                replica.onLogin(tokens::register);
            }
            return replica;
        } catch (StateTooLargeException e) {
            storage.close();
            throw new IOException(e.getMessage(), e);
        } catch (IOException | RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    PeerHttpClient peerCalls() {
        var election = config.behaviour().timing().election();
        return new PeerHttpClient(security.peer(), ReplicaSettings.requestTimeout(election));
    }

    TransportBinding transportBinding(NodeIdentity identity) {
        return new TransportBinding(
                shutdown,
                new PeerMetrics(identity.member(), registry),
                new AppendTraffic(time, config.behaviour().timing().heartbeat()));
    }

    PeerTransport transport(NodeIdentity identity, PeerListener listener) {
        var urls = config.bootstrap().advertisedPeerUrls();
        var transport = new PeerTransport(
                new LocalPeer(identity.cluster(), identity.member(), urls, time, security.peer()), listener);
        PeerMetrics.registerTraffic(transport, registry);
        return transport;
    }

    MemberService members(LocalReplica replica, PeerTransport transport, PeerHttpClient calls) {
        var members = new ReplicatedMembers(
                replica,
                new ReplicatedMembers.Dependencies(transport, calls, time),
                config.behaviour().strictReconfigCheck(),
                config.behaviour().limits().maxLearners());
        new MetricsEndpoint(registry)
                .counter(
                        "etcd_server_learner_promote_successes",
                        "The total number of successful learner promotions while this member is leader.",
                        members::promotions);
        return members;
    }

    Lessor lessor(LocalReplica replica) {
        var lessor = new Lessor(
                replica,
                new HttpLeaseForwarder(security.peer(), replica.requestTimeout()),
                new Lessor.Options(
                        time.ofCluster(),
                        new SplittableRandom(),
                        config.behaviour().timing().election(),
                        replica.requestTimeout()));
        replica.onRoleChange(lessor::roleChanged);
        return lessor;
    }

    AutoCloseable peerPort(PeerTransport transport, PeerRoutes routes) throws Exception {
        var streams = new ProtocolRoute(ProtocolMatcher.startsWith(PeerTransport.magic()), transport::accept);
        var port = PortConfig.forPeers(ListenAddresses.of(config.urls().listenPeer(), security.peer()), time);
        return ConnectionMux.open(port, List.of(streams), routes::addTo);
    }

    RaftConsensus engine(
            LocalReplica replica, LogStore log, PeerTransport transport, AppendTraffic traffic, RaftRules rules)
            throws IOException {
        var timing = config.behaviour().timing();
        var tick = timing.heartbeat().dividedBy(TICKS_PER_HEARTBEAT);
        var kept = (int) Math.min(timing.snapshotCount(), MAX_KEPT_ENTRIES);
        var raft = new RaftConfig(
                replica.self(),
                Math.toIntExact(timing.election().dividedBy(tick)),
                TICKS_PER_HEARTBEAT,
                true,
                true,
                limits(timing.snapshotCount()));
        return RaftConsensus.open(
                EngineConfig.defaults(raft)
                        .withRules(rules)
                        .withSnapshots(SNAPSHOT_CHUNK_BYTES, kept)
                        .withLargeWindow(),
                new EngineRuntime(time, tick, new SplittableRandom()),
                new RaftConsensus.Dependencies(
                        log, replica, new CountedTransport(transport, traffic), shutdown, transport.thread()));
    }

    /** A small {@code --snapshot-count} also shortens what is kept in memory, to see snapshots. */
    private static RaftLimits limits(long snapshotCount) {
        return snapshotCount < MAX_KEPT_ENTRIES
                ? RaftLimits.DEFAULTS.retaining(Math.toIntExact(snapshotCount))
                : RaftLimits.DEFAULTS;
    }

    WatchHub watches(LocalReplica replica) {
        var interval = config.behaviour().timing().progressInterval();
        return WatchHub.start(replica, time, interval, shutdown);
    }

    V2Api v2(LocalReplica replica, MemberService members, AppendTraffic traffic) {
        var passwordHasher = security.authenticator().passwordHasher();
        var v2 = new V2Api(replica, members, new V2Api.Dependencies(time, passwordHasher, traffic, responses));
        replica.onRoleChange(v2::roleChanged);
        v2.registerMetrics(registry);
        return v2;
    }

    /** Registers the metrics that the client port cannot provide. */
    void metrics(LocalReplica replica, WalMetrics log, AppendTraffic traffic) {
        var quota = config.behaviour().maintenance().quotaBytes();
        var endpoint = new MetricsEndpoint(registry);
        new DiskMetrics(replica, log, quota).addTo(endpoint);
        endpoint.counter(
                "etcd_server_heartbeat_send_failures_total",
                "The total number of leader heartbeat send failures (likely overloaded from slow disk).",
                traffic::lateHeartbeats);
    }

    ClientPort clientPort(LocalReplica replica, MemberService members, Lessor lessor, WatchHub watchHub, V2Api v2)
            throws Exception {
        var limits = requestLimits(config);
        var wanted = config.behaviour().limits().maxRequestBytes();
        if (wanted > limits.maxRequestBytes()) {
            LOG.warn(
                    "--max-request-bytes={} is too large for this member's heap: it accepts requests of up to {} bytes;"
                            + " give it a larger heap (TURTLED_HEAP), which helps up to {}",
                    wanted,
                    limits.maxRequestBytes(),
                    ReplicaSettings.MAX_ENTRY_BYTES);
        }
        var settings = new ClientPort.Settings(
                ListenAddresses.of(config.urls().listenClient(), security.client()),
                ListenAddresses.of(config.urls().listenMetrics(), security.client()),
                ListenAddresses.of(config.urls().listenHttp(), security.client()),
                limits,
                config.behaviour().limits().pings(),
                NodeVersion.own(),
                config.behaviour().timing().election(),
                config.behaviour().access());
        var nodeMetrics = new ReplicaNodeMetrics(replica);
        var clientServices = new ClientServices(
                replica,
                members,
                lessor,
                watchHub,
                security.authenticator(),
                nodeMetrics,
                registry,
                config.behaviour().info(),
                responses,
                shutdown);
        return ClientPort.open(settings, clientServices, config.behaviour().enableV2() ? v2 : RouteModule.NONE, time);
    }

    /** Caps the size of one request at the memory budget for all requests together. */
    private static RequestLimits requestLimits(NodeConfig config) {
        var limits = config.behaviour().limits();
        int max = ReplicaSettings.commandBytesCeiling();
        return new RequestLimits(limits.maxTxnOps(), Math.min(limits.maxRequestBytes(), max))
                .withMaxStreams(limits.maxStreams());
    }

    /** Starts the reconciler, but only on hosts of an automatic cluster. */
    AutoCloseable reconciler(LocalReplica replica) {
        var host = config.host();
        if (host.isEmpty()) {
            return () -> {};
        }
        var context = new ReconcileLoop.Context(time.ofCluster(), new SplittableRandom());
        var reconciler = ReconcileLoop.start(replica, host.get().policy(), context);
        replica.onRoleChange(reconciler::roleChanged);
        return reconciler;
    }
}

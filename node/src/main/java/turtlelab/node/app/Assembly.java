package turtlelab.node.app;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.app.security.SecurityConfig;
import turtlelab.node.auth.SimpleTokens;
import turtlelab.node.auto.Nominator;
import turtlelab.node.base.Time;
import turtlelab.node.consensus.engine.EngineConfig;
import turtlelab.node.consensus.log.LogFigures;
import turtlelab.node.consensus.log.LogStore;
import turtlelab.node.consensus.log.Wal;
import turtlelab.node.consensus.raft.RaftConfig;
import turtlelab.node.consensus.raft.RaftLimits;
import turtlelab.node.consensus.threads.Clockwork;
import turtlelab.node.consensus.threads.RaftConsensus;
import turtlelab.node.discovery.DataDir;
import turtlelab.node.discovery.DataDirValidator;
import turtlelab.node.discovery.Identity;
import turtlelab.node.front.Addresses;
import turtlelab.node.front.Door;
import turtlelab.node.front.Matcher;
import turtlelab.node.front.Port;
import turtlelab.node.front.PortFront;
import turtlelab.node.grpc.RequestLimits;
import turtlelab.node.http.Addition;
import turtlelab.node.http.ClientPort;
import turtlelab.node.http.Served;
import turtlelab.node.http.figures.Page;
import turtlelab.node.http.v2.V2Api;
import turtlelab.node.lab.Disk;
import turtlelab.node.lease.Lessor;
import turtlelab.node.member.Members;
import turtlelab.node.member.ReplicatedMembers;
import turtlelab.node.peer.LocalPeer;
import turtlelab.node.peer.PeerFigures;
import turtlelab.node.peer.PeerListener;
import turtlelab.node.peer.PeerNetwork;
import turtlelab.node.peer.http.LeaseCalls;
import turtlelab.node.peer.http.PeerCalls;
import turtlelab.node.peer.http.PeerRoutes;
import turtlelab.node.peer.traffic.AppendTraffic;
import turtlelab.node.peer.traffic.CountedTransport;
import turtlelab.node.replica.LocalReplica;
import turtlelab.node.replica.ReplicaSettings;
import turtlelab.node.storage.Storage;
import turtlelab.node.storage.files.DiskFolder;
import turtlelab.node.watch.Watches;

/**
 * A factory that builds a node's components from its configuration; {@link Node} wires them.
 */
record Assembly(
        NodeConfig config,
        Time time,
        Ending ending,
        PrometheusRegistry registry,
        SecurityConfig.Opened security) {
    private static final Logger LOG = LoggerFactory.getLogger(Assembly.class);
    private static final int TICKS_PER_HEARTBEAT = 10;

    private static final int SNAPSHOT_CHUNK_BYTES = 256 << 10;

    /** What etcd keeps for slow followers; a smaller {@code --snapshot-count} keeps less. */
    private static final int MOST_KEPT_ENTRIES = 5_000;

    /**
 * Loads certificates and keys, so that errors are reported before the data dir is touched.
 */
    static Assembly of(NodeConfig config, Time time, Ending ending) throws IOException {
        var security =
                config.security()
                        .open(config.urls().listenClient(), config.urls().listenPeer(), time);
        return new Assembly(config, time, ending, new PrometheusRegistry(), security);
    }

    DataDirValidator validator(Identity identity, DataDir data) {
        var policy = DataDirValidator.Policy.STRICT;
        if (config.behaviour().forceNewCluster()) {
            policy = DataDirValidator.Policy.FORCE_NEW_CLUSTER;
        } else if (!config.directories().synced()) {
            policy = DataDirValidator.Policy.NO_FSYNC;
        }
        return new DataDirValidator(identity, data, config.directories().wal(), policy);
    }

    Storage storage(DataDir data, Disk disk) throws IOException {
        return Storage.open(
                disk.forState(new DiskFolder(data.member().toAbsolutePath())), "state.mv");
    }

    Wal wal(Identity identity, LocalReplica replica, Disk disk, LogFigures figures)
            throws IOException {
        var wal = new FoundedLog(config.directories().wal(), disk);
        if (config.behaviour().forceNewCluster()) {
            wal.force(identity, replica.recovered());
        }
        return wal.open(identity, replica.recovered(), figures);
    }

    /** Takes over the storage, and closes it on failure. */
    LocalReplica replica(Identity identity, Storage storage, DataDirValidator validator)
            throws IOException {
        var settings =
                new ReplicaSettings(
                        identity.member(),
                        identity.cluster(),
                        config.behaviour().timing().election(),
                        config.behaviour().upkeep().quotaBytes(),
                        requestLimits().maxRequestBytes(),
                        time,
                        ending);
        try {
            validator.checkFiles(storage);
            var replica = LocalReplica.open(settings, storage);
            if (security.logins().tokens().orElse(null) instanceof SimpleTokens tokens) {
                replica.onLogin(tokens::learn);
            }
            return replica;
        } catch (IOException | RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    PeerCalls peerCalls() {
        var election = config.behaviour().timing().election();
        return new PeerCalls(security.peer(), ReplicaSettings.requestTimeout(election));
    }

    Switchboard switchboard(Identity identity) {
        return new Switchboard(
                ending,
                new PeerFigures(identity.member(), registry),
                new AppendTraffic(time, config.behaviour().timing().heartbeat()));
    }

    PeerNetwork network(Identity identity, PeerListener listener) {
        var urls = config.bootstrap().advertisedPeerUrls();
        return new PeerNetwork(
                new LocalPeer(identity.cluster(), identity.member(), urls, time, security.peer()),
                listener);
    }

    Members members(LocalReplica replica, PeerNetwork network, PeerCalls calls) {
        var members =
                new ReplicatedMembers(
                        replica,
                        new ReplicatedMembers.Surroundings(network, calls, time),
                        config.behaviour().strictReconfigCheck());
        new Page(registry)
                .counter(
                        "etcd_server_learner_promote_successes",
                        "The total number of successful learner promotions while this member is"
                                + " leader.",
                        members::promotions);
        return members;
    }

    Lessor lessor(LocalReplica replica) {
        var lessor =
                new Lessor(
                        replica,
                        new LeaseCalls(security.peer(), replica.requestTimeout()),
                        new Lessor.Surroundings(
                                time.ofCluster(),
                                new SplittableRandom(),
                                config.behaviour().timing().election(),
                                replica.requestTimeout()));
        replica.onRoleChange(lessor::roleChanged);
        return lessor;
    }

    AutoCloseable peerPort(PeerNetwork network, PeerRoutes routes) throws Exception {
        var streams = new Door(Matcher.startsWith(PeerNetwork.magic()), network::take);
        var port =
                new Port("peer", Addresses.of(config.urls().listenPeer(), security.peer()), time);
        return PortFront.open(port, List.of(streams), routes::addTo);
    }

    RaftConsensus engine(
            LocalReplica replica, LogStore log, PeerNetwork network, AppendTraffic traffic)
            throws IOException {
        var timing = config.behaviour().timing();
        var tick = timing.heartbeat().dividedBy(TICKS_PER_HEARTBEAT);
        var kept = (int) Math.min(timing.snapshotCount(), MOST_KEPT_ENTRIES);
        var raft =
                new RaftConfig(
                        replica.self(),
                        Math.toIntExact(timing.election().dividedBy(tick)),
                        TICKS_PER_HEARTBEAT,
                        true,
                        true,
                        limits(timing.snapshotCount()));
        return RaftConsensus.open(
                EngineConfig.defaults(raft).withSnapshots(SNAPSHOT_CHUNK_BYTES, kept),
                new Clockwork(time, tick, new SplittableRandom()),
                new RaftConsensus.Parts(
                        log,
                        replica,
                        new CountedTransport(network, traffic),
                        ending,
                        network.thread()));
    }

    /** A small {@code --snapshot-count} also shortens what is kept in memory, to see snapshots. */
    private static RaftLimits limits(long snapshotCount) {
        return snapshotCount < MOST_KEPT_ENTRIES
                ? RaftLimits.DEFAULTS.retaining(Math.toIntExact(snapshotCount))
                : RaftLimits.DEFAULTS;
    }

    Watches watches(LocalReplica replica) {
        var interval = config.behaviour().timing().progressNotices();
        return Watches.start(replica, time, interval, ending);
    }

    V2Api v2(LocalReplica replica, Members members, AppendTraffic traffic) {
        var passwords = security.logins().passwords();
        var v2 = new V2Api(replica, members, new V2Api.Surroundings(time, passwords, traffic));
        replica.onRoleChange(v2::roleChanged);
        v2.registerMetrics(registry);
        return v2;
    }

    /**
 * Registers the metrics that the client port cannot provide.
 */
    void figures(LocalReplica replica, LogFigures log, AppendTraffic traffic) {
        var quota = config.behaviour().upkeep().quotaBytes();
        var page = new Page(registry);
        new DiskFigures(replica, log, quota).addTo(page);
        page.counter(
                "etcd_server_heartbeat_send_failures_total",
                "The total number of leader heartbeat send failures (likely overloaded from slow"
                        + " disk).",
                traffic::lateHeartbeats);
    }

    ClientPort clientPort(
            LocalReplica replica, Members members, Lessor lessor, Watches watches, V2Api v2)
            throws Exception {
        var limits = requestLimits();
        var wanted = config.behaviour().limits().maxRequestBytes();
        if (wanted > limits.maxRequestBytes()) {
            LOG.warn(
                    "--max-request-bytes={} is too large for this member's heap: it accepts requests of up to {} bytes; give it a larger heap (TURTLED_HEAP), which helps up to {}",
                    wanted,
                    limits.maxRequestBytes(),
                    ReplicaSettings.LONGEST_ENTRY);
        }
        var settings =
                new ClientPort.Settings(
                        Addresses.of(config.urls().listenClient(), security.client()),
                        Addresses.of(config.urls().listenMetrics(), security.client()),
                        limits,
                        config.behaviour().limits().pings(),
                        Version.own(),
                        config.behaviour().timing().election(),
                        config.behaviour().access());
        var vitals = new ReplicaVitals(replica);
        var served =
                new Served(
                        replica,
                        members,
                        lessor,
                        watches,
                        security.logins(),
                        vitals,
                        registry,
                        ending);
        return ClientPort.open(
                settings, served, config.behaviour().enableV2() ? v2 : Addition.NONE, time);
    }

    /**
 * Caps the size of one request at the memory budget for all requests together.
 */
    private RequestLimits requestLimits() {
        var limits = config.behaviour().limits();
        int most = ReplicaSettings.mostCommandBytes();
        return new RequestLimits(limits.maxTxnOps(), Math.min(limits.maxRequestBytes(), most))
                .withMaxStreams(limits.maxStreams());
    }

    /**
 * Starts the reconciler, but only on hosts of an automatic cluster.
 */
    AutoCloseable nominator(LocalReplica replica) {
        var host = config.host();
        if (host.isEmpty()) {
            return () -> {};
        }
        var surroundings = new Nominator.Surroundings(time.ofCluster(), new SplittableRandom());
        var nominator = Nominator.start(replica, host.get().pace(), surroundings);
        replica.onRoleChange(nominator::roleChanged);
        return nominator;
    }
}

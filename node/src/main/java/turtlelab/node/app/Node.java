package turtlelab.node.app;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.app.join.Promoter;
import turtlelab.node.app.upkeep.UpkeepDuties;
import turtlelab.node.base.Closer;
import turtlelab.node.base.Time;
import turtlelab.node.consensus.log.LogFigures;
import turtlelab.node.discovery.DataDir;
import turtlelab.node.discovery.Finding;
import turtlelab.node.lab.Disk;
import turtlelab.node.lab.Lens;
import turtlelab.node.lab.UnsyncedDisk;
import turtlelab.node.lease.V2Expiry;
import turtlelab.node.member.ClusterVersion;
import turtlelab.node.member.Members;
import turtlelab.node.member.Publisher;
import turtlelab.node.peer.http.PeerRoutes;
import turtlelab.node.replica.Replica;

/**
 * A running node: all its components, opened in order and closed in reverse.
 */
public final class Node implements AutoCloseable {
    private static final Duration HANDOVER = Duration.ofMillis(700);

    static {
        // Netty would report each buffer to Java Flight Recorder, whose setup is an eighth of the startup work.
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
    }

    private final Replica replica;
    private final Members members;
    private final Lens lens;
    private final Ending ending;
    private final Closer opened;

    private Node(Replica replica, Members members, Lens lens, Ending ending, Closer opened) {
        this.replica = replica;
        this.members = members;
        this.lens = lens;
        this.ending = ending;
        this.opened = opened;
    }

    /**
 * Starts a node; on return its ports are open, whether or not there is a leader yet.
 * @throws StartFailure when it must not start with this configuration
 * @throws IOException when a port, a file or the data dir cannot be used; the message says which
 */
    public static Node start(NodeConfig config, Time time) throws Exception {
        return start(config, time, Disk.PLAIN);
    }

    static Node start(NodeConfig config, Time time, Disk disk) throws Exception {
        return open(config, time, config.directories().synced() ? disk : new UnsyncedDisk(disk));
    }

    private static Node open(NodeConfig config, Time time, Disk disk) throws Exception {
        try (var opening = new Closer()) {
            var ending = new Ending(config.directories().data(), time);
            var build = Assembly.of(config, time, ending);
            var data = opening.add(DataDir.open(config.directories().data()));
            var calls = build.peerCalls();
            var identity = Registration.identify(config, data, calls);
            var validator = build.validator(identity, data);
            var storage = build.storage(data, disk);
            var replica = opening.add(build.replica(identity, storage, validator));
            var upkeep = config.behaviour().upkeep();
            refuseIf(UpkeepDuties.refusal(upkeep, replica, calls));
            var figures = new LogFigures(time);
            var log = opening.add(build.wal(identity, replica, disk, figures));
            validator.checkWal(log, storage);
            var switchboard = build.switchboard(identity);
            var network = opening.add(build.network(identity, switchboard));
            var members = build.members(replica, network, calls);
            var lessor = opening.add(build.lessor(replica));
            var routes = new PeerRoutes(replica, members, lessor, time);
            opening.add(build.peerPort(network, routes));
            var engine = build.engine(replica, log, network, switchboard.traffic());
            opening.add(() -> engine.transferAndClose(HANDOVER));
            replica.connect(engine);
            switchboard.connect(engine);
            var watches = opening.add(build.watches(replica));
            var v2 = build.v2(replica, members, switchboard.traffic());
            build.figures(replica, figures, switchboard.traffic());
            // Report a port in use before anything else starts.
            var port = opening.add(build.clientPort(replica, members, lessor, watches, v2));
            opening.add(v2);
            engine.start();
            opening.add(UpkeepDuties.start(upkeep, replica, calls, time));
            lessor.start();
            opening.add(V2Expiry.start(replica, time));
            opening.add(WaitingLog.start(replica, network));
            opening.add(ClusterVersion.start(replica, network));
            var clientUrls = config.urls().advertiseClient().texts();
            opening.add(Publisher.start(replica, config.name(), clientUrls));
            if (config.finding() instanceof Finding.Elastic) {
                opening.add(Promoter.start(replica, members));
            }
            opening.add(build.nominator(replica));
            var lens = new Lens(engine, replica, port::failures);
            return new Node(replica, members, lens, ending, opening.keep());
        }
    }

    private static void refuseIf(Optional<String> reason) throws StartFailure {
        if (reason.isPresent()) {
            throw new StartFailure(reason.get());
        }
    }

    /**
 * Completes when this node must stop on its own.
 */
    public CompletableFuture<Ending.Reason> end() {
        return ending.reason();
    }

    public Replica replica() {
        return replica;
    }

    /**
 * The inspector through which a lab observes this node.
 */
    Lens lens() {
        return lens;
    }

    public Members members() {
        return members;
    }

    /**
 * Rejects new work, transfers leadership, finishes and syncs accepted work, and stops.
 */
    @Override
    public void close() throws Exception {
        opened.close();
    }
}

package turtlelab.node.http.v2;

import io.javalin.config.RoutesConfig;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import turtlelab.node.auth.Passwords;
import turtlelab.node.auth.V2Guard;
import turtlelab.node.base.Time;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.http.Addition;
import turtlelab.node.http.figures.Page;
import turtlelab.node.http.v2.auth.AuthRoutes;
import turtlelab.node.http.v2.keys.KeysRoutes;
import turtlelab.node.http.v2.keys.KeysService;
import turtlelab.node.http.v2.keys.ReadCounts;
import turtlelab.node.http.v2.keys.RequestCounts;
import turtlelab.node.http.v2.stats.StatsRoutes;
import turtlelab.node.http.v2.stats.StoreMetrics;
import turtlelab.node.http.v2.watch.Watches;
import turtlelab.node.member.Members;
import turtlelab.node.peer.traffic.AppendTraffic;
import turtlelab.node.replica.Replica;

/**
 * The route module of the v2 API. Its handlers block, so run them on virtual threads.
 */
public final class V2Api implements Addition, AutoCloseable {
    private final NeverLed neverLed;
    private final SoundKeys sound;
    private final Watches watches;
    private final AuthRoutes auth;
    private final KeysRoutes keys;

    private final MembersRoutes members;
    private final MachinesRoutes machines;
    private final StatsRoutes stats;
    private final DiscoveryRoutes discovery;

    private final Replica replica;
    private final ReadCounts reads = new ReadCounts();
    private final RequestCounts requests;

    /**
 * The dependencies other than the replica.
 */
    public record Surroundings(Time time, Passwords passwords, AppendTraffic traffic) {}

    public V2Api(Replica replica, Members members, Surroundings around) {
        var time = around.time();
        this.replica = replica;
        this.watches = new Watches(replica, time);
        var guard = new V2Guard(() -> replica.state().v2Auth(), around.passwords());
        this.auth = new AuthRoutes(replica, guard, around.passwords());
        this.neverLed = new NeverLed(replica);
        this.sound = new SoundKeys(replica);
        var service = new KeysService(replica, time, guard, reads);
        this.requests = service.requests();
        this.keys = new KeysRoutes(replica, time, service, watches);
        this.members = new MembersRoutes(replica, members, guard);
        this.machines = new MachinesRoutes(replica.self(), members);
        this.discovery = new DiscoveryRoutes(replica, RandomTokens.secure());
        this.stats =
                new StatsRoutes(
                        replica,
                        time,
                        around.traffic(),
                        new StatsRoutes.Counts(reads, watches.hub()));
    }

    /**
 * Registers the store metrics. Call once.
 */
    public void registerMetrics(PrometheusRegistry registry) {
        StoreMetrics.register(registry, replica, reads, watches.hub());
        requests.addTo(new Page(registry));
    }

    /** Adds everything below {@code /v2/} to a server. */
    @Override
    public void register(RoutesConfig routes) {
        routes.before("/v2/*", neverLed);
        routes.before("/v2/keys*", sound);
        keys.register(routes);
        auth.register(routes);
        members.register(routes);
        machines.register(routes);
        stats.register(routes);
        discovery.register(routes);
    }

    /**
 * Records a leader change for the statistics. Never blocks.
 */
    public void roleChanged(RoleChange change) {
        stats.leads(change.leader());
    }

    /**
 * Ends all watches, so that the port can close gracefully.
 */
    @Override
    public void close() {
        watches.close();
    }
}

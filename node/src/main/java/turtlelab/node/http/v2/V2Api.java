package turtlelab.node.http.v2;

import io.javalin.config.RoutesConfig;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import turtlelab.node.auth.PasswordHasher;
import turtlelab.node.auth.V2Authorizer;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.grpc.ResponseMemoryPool;
import turtlelab.node.http.RouteModule;
import turtlelab.node.http.metrics.MetricsEndpoint;
import turtlelab.node.http.v2.auth.AuthRoutes;
import turtlelab.node.http.v2.keys.KeysRoutes;
import turtlelab.node.http.v2.keys.KeysService;
import turtlelab.node.http.v2.keys.ReadCounts;
import turtlelab.node.http.v2.keys.RequestCounts;
import turtlelab.node.http.v2.stats.StatsRoutes;
import turtlelab.node.http.v2.stats.V2StoreMetrics;
import turtlelab.node.http.v2.watch.V2WatchService;
import turtlelab.node.http.v2.wire.V2ResponseBudget;
import turtlelab.node.member.MemberService;
import turtlelab.node.replica.Replica;
import turtlelab.node.transport.stats.AppendTraffic;

/** The route module of the v2 API. Its handlers block, so run them on virtual threads. */
public final class V2Api implements RouteModule, AutoCloseable {
    private final NoLeaderFilter noLeader;
    private final V2CorruptionFilter corruption;
    private final V2WatchService watchService;
    private final AuthRoutes auth;
    private final KeysRoutes keys;

    private final MembersRoutes members;
    private final MachinesRoutes machines;
    private final StatsRoutes stats;
    private final DiscoveryTokenRoute discovery;

    private final Replica replica;
    private final ReadCounts reads = new ReadCounts();
    private final RequestCounts requests;

    /** The dependencies other than the replica. */
    public record Dependencies(
            TimeSource time, PasswordHasher passwordHasher, AppendTraffic traffic, ResponseMemoryPool responses) {}

    public V2Api(Replica replica, MemberService members, Dependencies dependencies) {
        var time = dependencies.time();
        this.replica = replica;
        var responses = new V2ResponseBudget(dependencies.responses());
        this.watchService = new V2WatchService(
                replica, time, responses, dependencies.responses().streams());
        var guard = new V2Authorizer(() -> replica.state().v2Auth(), dependencies.passwordHasher());
        this.auth = new AuthRoutes(replica, guard, dependencies.passwordHasher());
        this.noLeader = new NoLeaderFilter(replica);
        this.corruption = new V2CorruptionFilter(replica);
        var service = new KeysService(replica, time, guard, reads, responses);
        this.requests = service.requests();
        this.keys = new KeysRoutes(replica, time, service, watchService, responses);
        this.members = new MembersRoutes(replica, members, guard);
        this.machines = new MachinesRoutes(replica.self(), members);
        this.discovery = new DiscoveryTokenRoute(replica, RandomTokens.secure());
        this.stats = new StatsRoutes(
                replica, time, dependencies.traffic(), new StatsRoutes.Counts(reads, watchService.hub()));
    }

    /** Registers the store metrics. Call once. */
    public void registerMetrics(PrometheusRegistry registry) {
        V2StoreMetrics.register(registry, replica, reads, watchService.hub());
        requests.addTo(new MetricsEndpoint(registry));
    }

    /** Adds everything below {@code /v2/} to a server. */
    @Override
    public void register(RoutesConfig routes) {
        routes.before("/v2/*", noLeader);
        routes.before("/v2/keys*", corruption);
        keys.register(routes);
        auth.register(routes);
        members.register(routes);
        machines.register(routes);
        stats.register(routes);
        discovery.register(routes);
    }

    /** Records a leader change for the statistics. Never blocks. */
    public void roleChanged(RoleChange change) {
        stats.leaderChanged(change.leader());
    }

    /** Ends all watches, so that the port can close gracefully. */
    @Override
    public void close() {
        watchService.close();
    }
}

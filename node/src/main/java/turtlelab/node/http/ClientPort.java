package turtlelab.node.http;

import io.javalin.config.JavalinConfig;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import turtlelab.node.base.Closer;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.TimeSource;
import turtlelab.node.grpc.CallObserver;
import turtlelab.node.grpc.KeepalivePolicy;
import turtlelab.node.grpc.RequestLimits;
import turtlelab.node.grpc.V3Api;
import turtlelab.node.grpc.V3Calls;
import turtlelab.node.grpc.V3Streams;
import turtlelab.node.grpc.admission.AdmissionConfig;
import turtlelab.node.grpc.auth.AccountCalls;
import turtlelab.node.grpc.auth.AuthGuard;
import turtlelab.node.grpc.server.RpcServer;
import turtlelab.node.grpc.stream.CorruptionFilter;
import turtlelab.node.grpc.stream.RequireLeaderFilter;
import turtlelab.node.grpc.stream.SendBudget;
import turtlelab.node.http.health.HealthEndpoint;
import turtlelab.node.lease.concurrency.LockQueues;
import turtlelab.node.listener.ConnectionMux;
import turtlelab.node.listener.ListenAddresses;
import turtlelab.node.listener.PortConfig;
import turtlelab.node.listener.ProtocolMatcher;
import turtlelab.node.listener.ProtocolRoute;
import turtlelab.node.state.auth.RequiredPermission;

/** The port that clients use: gRPC, JSON gateway, v2 and the rest of HTTP on the same sockets. */
public final class ClientPort implements AutoCloseable {
    private static final int WORKERS = 2;
    private static final int MAX_WAITING_PASSWORDS = 256;
    private static final int MAX_WAITING_READS = 10_000;

    /** As in etcd 3.4. A longer election timeout declares a slower cluster and replaces it. */
    private static final Duration MIN_HEALTH_TIMEOUT = Duration.ofSeconds(1);

    private final List<InetSocketAddress> addresses;
    private final V3Api api;
    private final Closer opened;

    private ClientPort(List<InetSocketAddress> addresses, V3Api api, Closer opened) {
        this.api = api;
        this.addresses = addresses;
        this.opened = opened;
    }

    /**
     * The settings of the port.
     *
     * @param metrics the addresses that serve only metrics and health
     * @param http if there are any, only they serve HTTP, and the others only gRPC
     * @param version of this program, for {@code /version}
     * @param electionTimeout after three of these without a leader, streams that require one fail
     * @param access the rules for HTTP; they do not apply to gRPC
     */
    public record Settings(
            ListenAddresses addresses,
            ListenAddresses metrics,
            ListenAddresses http,
            RequestLimits limits,
            KeepalivePolicy keepalive,
            String version,
            Duration electionTimeout,
            AccessRules access) {

        /** Settings without TLS or access restrictions. */
        public Settings(
                List<InetSocketAddress> addresses, RequestLimits limits, String version, Duration electionTimeout) {
            this(
                    new ListenAddresses(addresses),
                    new ListenAddresses(List.of()),
                    new ListenAddresses(List.of()),
                    limits,
                    KeepalivePolicy.STANDARD,
                    version,
                    electionTimeout,
                    AccessRules.OPEN);
        }
    }

    /**
     * Binds all addresses and starts serving.
     *
     * @param module additional routes, such as v2
     * @throws java.net.BindException with etcd's message, if an address cannot be bound
     */
    public static ClientPort open(Settings settings, ClientServices services, RouteModule module, TimeSource time)
            throws Exception {
        var limits = settings.limits();
        try (var opening = new Closer()) {

            var leader = new RequireLeaderFilter(services.replica());
            var corruption =
                    new CorruptionFilter(services.replica().maintenance().corruptionGate());
            var api = api(services, settings, leader, corruption, opening);
            var admission = AdmissionConfig.of(limits, services.fatal());
            var rpc = opening.add(RpcServer.start(api, services.replica(), admission, settings.keepalive()));
            rpc.repeat(settings.electionTimeout(), leader::tick);
            rpc.repeat(settings.electionTimeout(), corruption::tick);
            var healthTimeout = Collections.max(List.of(MIN_HEALTH_TIMEOUT, settings.electionTimeout()));
            var health = new HealthEndpoint(services.replica(), healthTimeout, time);
            var http = new HttpApi(services, health, api, rpc, settings, time);
            Consumer<JavalinConfig> routes = config -> http.addTo(config, module);
            var mux = opening.add(ConnectionMux.open(
                    new PortConfig("client", settings.addresses(), time),
                    List.of(new ProtocolRoute(ProtocolMatcher.HTTP2, rpc.receiver())),
                    settings.http().all().isEmpty() ? routes : _ -> {}));

            opening.add(serveHttp("client", settings.http(), routes, time));
            opening.add(serveHttp("metrics", settings.metrics(), it -> http.addMetrics(it.routes), time));
            return new ClientPort(mux.addresses(), api, opening.keep());
        }
    }

    private static AutoCloseable serveHttp(
            String name, ListenAddresses addresses, Consumer<JavalinConfig> routes, TimeSource time) throws Exception {
        return addresses.all().isEmpty()
                ? () -> {}
                : ConnectionMux.open(new PortConfig(name, addresses, time), List.of(), routes);
    }

    /** How many unary calls of v3 have ended with an error. */
    public long failures() {
        return api.failures();
    }

    /** Tells this observer of each unary call that arrives by gRPC. */
    public void observeWith(CallObserver observer) {
        api.unary().forEach(it -> it.counter().observeWith(observer));
    }

    private static V3Api api(
            ClientServices services,
            Settings settings,
            RequireLeaderFilter leader,
            CorruptionFilter corruption,
            Closer opening) {
        var limits = settings.limits();
        // Patroni lists members before it logs in; allow that if client certificates are required.
        var toList = settings.addresses().allowAnonymous() || settings.http().allowAnonymous()
                ? RequiredPermission.Level.ANY_USER
                : RequiredPermission.Level.ANYBODY;
        var guard = new AuthGuard(services.replica(), services.authenticator().tokens());
        var reads = workers("read-", MAX_WAITING_READS, opening);
        var hashing = workers("password-", MAX_WAITING_PASSWORDS, opening);
        var queues = opening.add(LockQueues.start(services.replica(), services.lessor()));
        var table = new V3Calls(guard, limits, reads);
        var calls = new ArrayList<>(table.of(services.members(), services.lessor(), queues, toList, services.info()));
        calls.addAll(table.ofAccounts(
                new AccountCalls(guard, services.authenticator().passwordHasher(), hashing)));
        var responses = services.responses();
        var streaming = new V3Streams(guard, services.lessor(), queues, leader, corruption)
                .of(services.watchHub(), limits, calls, responses, services.info());
        return new V3Api(calls, streaming, new SendBudget(HeapShares.SEND_BUFFERS), responses);
    }

    /** The bound addresses, in the order of the settings. */
    public List<InetSocketAddress> addresses() {
        return addresses;
    }

    private static Executor workers(String name, int maxWaiting, Closer opening) {
        var workers = new ThreadPoolExecutor(
                WORKERS,
                WORKERS,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(maxWaiting),
                Thread.ofPlatform().daemon().name(name, 0).factory());
        opening.add(() -> {
            workers.shutdown();
            workers.getQueue().clear();
        });
        return workers;
    }

    @Override
    public void close() throws Exception {
        opened.close();
    }
}

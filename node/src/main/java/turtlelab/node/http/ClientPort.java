package turtlelab.node.http;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import turtlelab.node.base.Closer;
import turtlelab.node.base.Time;
import turtlelab.node.front.Addresses;
import turtlelab.node.front.Door;
import turtlelab.node.front.Matcher;
import turtlelab.node.front.Port;
import turtlelab.node.front.PortFront;
import turtlelab.node.grpc.PingRules;
import turtlelab.node.grpc.RequestLimits;
import turtlelab.node.grpc.V3Api;
import turtlelab.node.grpc.V3Calls;
import turtlelab.node.grpc.V3Streams;
import turtlelab.node.grpc.arrival.Admission;
import turtlelab.node.grpc.auth.AccountCalls;
import turtlelab.node.grpc.auth.Guard;
import turtlelab.node.grpc.server.RpcServer;
import turtlelab.node.grpc.stream.LeaderRequired;
import turtlelab.node.grpc.stream.SoundData;
import turtlelab.node.http.health.Health;
import turtlelab.node.lease.queue.Queues;
import turtlelab.node.state.auth.Demand;

/** The port that clients use: gRPC, JSON gateway, v2 and the rest of HTTP on the same sockets. */
public final class ClientPort implements AutoCloseable {
    private static final int WORKERS = 2;
    private static final int MOST_WAITING_PASSWORDS = 256;
    private static final int MOST_WAITING_READS = 10_000;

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
 * @param metrics the addresses that serve only metrics and health
 * @param version of this program, for {@code /version}
 * @param electionTimeout after three of these without a leader, streams that require one fail
 * @param access the rules for HTTP; they do not apply to gRPC
 */
    public record Settings(
            Addresses addresses,
            Addresses metrics,
            RequestLimits limits,
            PingRules pings,
            String version,
            Duration electionTimeout,
            AccessRules access) {

        /**
 * Settings without TLS or access restrictions.
 */
        public Settings(
                List<InetSocketAddress> addresses,
                RequestLimits limits,
                String version,
                Duration electionTimeout) {
            this(
                    new Addresses(addresses),
                    new Addresses(List.of()),
                    limits,
                    PingRules.STANDARD,
                    version,
                    electionTimeout,
                    AccessRules.OPEN);
        }
    }

    /**
 * Binds all addresses and starts serving.
 * @param more additional routes, such as v2
 * @throws java.net.BindException with etcd's message, if an address cannot be bound
 */
    public static ClientPort open(Settings settings, Served served, Addition more, Time time)
            throws Exception {
        var limits = settings.limits();
        try (var opening = new Closer()) {

            var leader = new LeaderRequired(served.replica());
            var sound = new SoundData(served.replica().upkeep().soundness());
            var api = api(served, settings, leader, sound, opening);
            var admission = Admission.of(limits, served.fatal());
            var rpc =
                    opening.add(
                            RpcServer.start(api, served.replica(), admission, settings.pings()));
            rpc.repeat(settings.electionTimeout(), leader::tick);
            rpc.repeat(settings.electionTimeout(), sound::tick);
            var healthTimeout =
                    Collections.max(List.of(MIN_HEALTH_TIMEOUT, settings.electionTimeout()));
            var health = new Health(served.replica(), healthTimeout, time);
            var http = new HttpApi(served, health, api, rpc, settings);
            var front =
                    opening.add(
                            PortFront.open(
                                    new Port("client", settings.addresses(), time),
                                    List.of(new Door(Matcher.HTTP2, rpc.receiver())),
                                    config -> http.addTo(config, more)));

            if (!settings.metrics().all().isEmpty()) {
                opening.add(
                        PortFront.open(
                                new Port("metrics", settings.metrics(), time),
                                List.of(),
                                config -> http.addFigures(config.routes)));
            }
            return new ClientPort(front.addresses(), api, opening.keep());
        }
    }

    /** How many unary calls of v3 have ended with an error. */
    public long failures() {
        return api.failures();
    }

    private static V3Api api(
            Served served,
            Settings settings,
            LeaderRequired leader,
            SoundData sound,
            Closer opening) {
        var limits = settings.limits();
        // Patroni lists members before it logs in; allow that if client certificates are required.
        var toList =
                settings.addresses().admitStrangers() ? Demand.Rank.ANY_USER : Demand.Rank.ANYBODY;
        var guard = new Guard(served.replica(), served.logins().tokens());
        var reads = workers("read-", MOST_WAITING_READS, opening);
        var hashing = workers("password-", MOST_WAITING_PASSWORDS, opening);
        var queues = opening.add(Queues.start(served.replica(), served.lessor()));
        var calls =
                new ArrayList<>(
                        V3Calls.of(
                                guard,
                                served.members(),
                                served.lessor(),
                                queues,
                                limits,
                                reads,
                                toList));
        calls.addAll(
                V3Calls.ofAccounts(
                        guard, new AccountCalls(guard, served.logins().passwords(), hashing)));
        return new V3Api(
                calls,
                new V3Streams(guard, served.lessor(), queues, leader, sound)
                        .of(served.watches(), limits));
    }

    /**
 * The bound addresses, in the order of the settings.
 */
    public List<InetSocketAddress> addresses() {
        return addresses;
    }

    private static Executor workers(String name, int mostWaiting, Closer opening) {
        var workers =
                new ThreadPoolExecutor(
                        WORKERS,
                        WORKERS,
                        0,
                        TimeUnit.SECONDS,
                        new ArrayBlockingQueue<>(mostWaiting),
                        Thread.ofPlatform().daemon().name(name, 0).factory());
        opening.add(
                () -> {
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

package turtlelab.node.grpc.server;

import com.google.protobuf.Message;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import turtlelab.node.grpc.KeepalivePolicy;
import turtlelab.node.grpc.Rpc;
import turtlelab.node.grpc.V3Api;
import turtlelab.node.grpc.admission.AdmissionConfig;
import turtlelab.node.grpc.admission.AdmissionFlowController;
import turtlelab.node.grpc.auth.CredentialsInterceptor;
import turtlelab.node.grpc.stream.OpenStreams;
import turtlelab.node.grpc.stream.SendBudget;
import turtlelab.node.grpc.stream.StreamingRpc;
import turtlelab.node.listener.ConnectionReceiver;
import turtlelab.node.listener.EventLoops;
import turtlelab.node.listener.NettyHandoff;
import turtlelab.node.listener.admission.RequestBudget;
import turtlelab.node.replica.Replica;

/**
 * The gRPC server of the client port: grpc-netty on {@link EventLoops}, fed by the connection
 * multiplexer. Requests run on the event loops, since none of them ever blocks.
 */
public final class RpcServer implements AutoCloseable {

    /** Large enough for any token. Each connection may hold this much outside any budget. */
    private static final int METADATA_BYTES = 64 * 1024;

    private static final int STOP_MILLIS = 150;

    /** Time to send the final status to thousands of streams; most servers stop at once. */
    private static final int DRAIN_MILLIS = 400;

    /**
     * Library loggers, silenced so that client errors leave no stack traces in the log. Referenced
     * here because a garbage-collected logger loses its level.
     */
    private static final List<Logger> LIBRARY_LOGGERS =
            List.of(Logger.getLogger("io.grpc"), Logger.getLogger("io.netty"));

    private final NettyHandoff handoff;
    private final EventLoops loops;
    private final Server server;
    private final OpenStreams streams;
    private final GrpcTraffic traffic;
    private final RequestBudget requests;

    private RpcServer(
            NettyHandoff handoff,
            EventLoops loops,
            Server server,
            OpenStreams streams,
            GrpcTraffic traffic,
            RequestBudget requests) {
        this.requests = requests;
        this.traffic = traffic;
        this.streams = streams;
        this.handoff = handoff;
        this.loops = loops;
        this.server = server;
    }

    /**
     * Starts serving the API and grpc.health.
     *
     * @param admission the limits applied before a request is read
     */
    public static RpcServer start(V3Api api, Replica replica, AdmissionConfig admission, KeepalivePolicy keepalive)
            throws IOException {
        LIBRARY_LOGGERS.forEach(logger -> logger.setLevel(Level.SEVERE));
        var handoff = new NettyHandoff(channel -> AdmissionFlowController.install(channel, admission));
        var loops = new EventLoops("grpc");
        var builder = NettyServerBuilder.forAddress(InetSocketAddress.createUnresolved("handoff", 0))
                .channelFactory(() -> handoff)
                .bossEventLoopGroup(loops)
                .workerEventLoopGroup(loops)
                .directExecutor()
                .intercept(new CredentialsInterceptor())
                .maxInboundMessageSize(admission.maxMessageBytes())
                .maxConcurrentCallsPerConnection(admission.maxStreams())
                .maxInboundMetadataSize(METADATA_BYTES)
                .flowControlWindow(RequestBudget.SMALL_BYTES)
                .withChildOption(ChannelOption.ALLOCATOR, admission.buffers())
                .handshakeTimeout(10, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addService(new HealthStatusManager().getHealthService());
        if (keepalive.minTime().isPositive()) {
            builder.permitKeepAliveTime(keepalive.minTime().toNanos(), TimeUnit.NANOSECONDS);
        }
        if (keepalive.pings()) {
            builder.keepAliveTime(keepalive.interval().toNanos(), TimeUnit.NANOSECONDS)
                    .keepAliveTimeout(keepalive.timeout().toNanos(), TimeUnit.NANOSECONDS);
        }
        var streams = api.openStreams();
        var traffic = new GrpcTraffic();
        builder.addStreamTracerFactory(traffic);
        services(api, replica, streams, traffic).forEach(builder::addService);
        var server = builder.build().start();
        return new RpcServer(handoff, loops, server, streams, traffic, admission.budget());
    }

    /** The receiver for HTTP/2 connections from the multiplexer. */
    public ConnectionReceiver receiver() {
        return handoff;
    }

    /** The counters of bytes received and sent. */
    public GrpcTraffic traffic() {
        return traffic;
    }

    /** The request memory budget, shared with the port's other protocols. */
    public RequestBudget requests() {
        return requests;
    }

    /** Runs a short task periodically on an event loop, until this server closes. */
    public void repeat(Duration period, Runnable task) {
        var nanos = period.toNanos();
        var _ = loops.scheduleAtFixedRate(task, nanos, nanos, TimeUnit.NANOSECONDS);
    }

    private static List<ServerServiceDefinition> services(
            V3Api api, Replica replica, OpenStreams streams, GrpcTraffic traffic) {
        var services = new LinkedHashMap<String, ServerServiceDefinition.Builder>();
        Function<String, ServerServiceDefinition.Builder> of =
                name -> services.computeIfAbsent(name, ServerServiceDefinition::builder);
        api.unary().forEach(call -> add(of.apply(call.service()), call, replica, api, traffic));
        api.streaming().forEach(call -> add(of.apply(call.service()), call, streams, api.sendBudget(), traffic));
        return services.values().stream()
                .map(ServerServiceDefinition.Builder::build)
                .toList();
    }

    private static <Q extends Message, A extends Message> void add(
            ServerServiceDefinition.Builder service, Rpc<Q, A> call, Replica replica, V3Api api, GrpcTraffic traffic) {
        service.addMethod(IncomingMessage.of(call.method()), new UnaryHandler<>(call, replica, api, traffic));
    }

    private static <Q extends Message, A> void add(
            ServerServiceDefinition.Builder service,
            StreamingRpc<Q, A> call,
            OpenStreams streams,
            SendBudget budget,
            GrpcTraffic traffic) {
        service.addMethod(IncomingMessage.of(call.method()), new StreamHandler<>(call, streams, budget, traffic));
    }

    @Override
    public void close() throws InterruptedException {
        server.shutdown();
        streams.stop();
        if (!server.awaitTermination(DRAIN_MILLIS, TimeUnit.MILLISECONDS)) {
            server.shutdownNow();
            server.awaitTermination(STOP_MILLIS, TimeUnit.MILLISECONDS);
        }
        loops.stop();
    }
}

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
import turtlelab.node.base.Heap;
import turtlelab.node.front.EventLoops;
import turtlelab.node.front.NettyHandoff;
import turtlelab.node.front.Receiver;
import turtlelab.node.front.room.RequestRoom;
import turtlelab.node.grpc.PingRules;
import turtlelab.node.grpc.Rpc;
import turtlelab.node.grpc.V3Api;
import turtlelab.node.grpc.arrival.Admission;
import turtlelab.node.grpc.arrival.CountedFlow;
import turtlelab.node.grpc.auth.Credentials;
import turtlelab.node.grpc.stream.StreamingRpc;
import turtlelab.node.replica.Replica;

/**
 * The gRPC server of the client port: grpc-netty on two event loops, fed with connections by the
 * front. Requests run on the event loops, since none of them ever blocks.
 */
public final class RpcServer implements AutoCloseable {

    /** Of the heap for each streaming call: several times what one takes that is silent. */
    private static final int STREAM_BYTES = 16 * 1024;

    /** Room for any token. Each connection may hold so much before anybody can count it. */
    private static final int METADATA_BYTES = 64 * 1024;

    /** A connection on which more calls are given up within those seconds is closed. */
    private static final int MOST_RESETS = 10_000;

    private static final int RESETS_SECONDS = 30;
    private static final long MOST_HEAP = 1L << 40;
    private static final int STOP_MILLIS = 150;

    /** For thousands of streams to hear why they end; most servers stop at once. */
    private static final int FAREWELL_MILLIS = 400;

    /**
     * What clients do wrong is told to them, not, with a stack trace, to our log. Kept, because a
     * logger that nobody holds forgets its level.
     */
    private static final List<Logger> LIBRARY =
            List.of(Logger.getLogger("io.grpc"), Logger.getLogger("io.netty"));

    private final NettyHandoff handoff;
    private final EventLoops loops;
    private final Server server;
    private final OpenStreams streams;
    private final Traffic traffic;
    private final RequestRoom requests;

    private RpcServer(
            NettyHandoff handoff,
            EventLoops loops,
            Server server,
            OpenStreams streams,
            Traffic traffic,
            RequestRoom requests) {
        this.requests = requests;
        this.traffic = traffic;
        this.streams = streams;
        this.handoff = handoff;
        this.loops = loops;
        this.server = server;
    }

    /**
     * Starts to serve the calls, and grpc.health.
     *
     * @param admission of requests, before they are read
     */
    public static RpcServer start(V3Api api, Replica replica, Admission admission, PingRules pings)
            throws IOException {
        LIBRARY.forEach(logger -> logger.setLevel(Level.SEVERE));
        var handoff = new NettyHandoff(channel -> CountedFlow.lead(channel, admission));
        var loops = new EventLoops("grpc");
        var builder =
                NettyServerBuilder.forAddress(InetSocketAddress.createUnresolved("handoff", 0))
                        .channelFactory(() -> handoff)
                        .bossEventLoopGroup(loops)
                        .workerEventLoopGroup(loops)
                        .directExecutor()
                        .intercept(new Credentials())
                        .maxInboundMessageSize(admission.longest())
                        .maxConcurrentCallsPerConnection(admission.streams())
                        .maxInboundMetadataSize(METADATA_BYTES)
                        .flowControlWindow(RequestRoom.SMALL_BYTES)
                        .withChildOption(ChannelOption.ALLOCATOR, admission.buffers())
                        .maxRstFramesPerWindow(MOST_RESETS, RESETS_SECONDS)
                        .handshakeTimeout(10, TimeUnit.SECONDS)
                        .permitKeepAliveWithoutCalls(true)
                        .addService(new HealthStatusManager().getHealthService());
        if (pings.minTime().isPositive()) {
            builder.permitKeepAliveTime(pings.minTime().toNanos(), TimeUnit.NANOSECONDS);
        }
        if (pings.pings()) {
            builder.keepAliveTime(pings.interval().toNanos(), TimeUnit.NANOSECONDS)
                    .keepAliveTimeout(pings.timeout().toNanos(), TimeUnit.NANOSECONDS);
        }
        var streams = new OpenStreams(Math.toIntExact(Heap.part(1, MOST_HEAP) / STREAM_BYTES));
        var traffic = new Traffic();
        builder.addStreamTracerFactory(traffic);
        services(api, replica, streams).forEach(builder::addService);
        var server = builder.build().start();
        return new RpcServer(handoff, loops, server, streams, traffic, admission.room());
    }

    /** Where the front hands HTTP/2 connections in. */
    public Receiver receiver() {
        return handoff;
    }

    /** What came from clients and went to them. */
    public Traffic traffic() {
        return traffic;
    }

    /** What its requests hold, with those that come to the same port in other ways. */
    public RequestRoom requests() {
        return requests;
    }

    /** Runs a short task again and again on one of the event loops, until this server closes. */
    public void repeat(Duration period, Runnable task) {
        var nanos = period.toNanos();
        var _ = loops.scheduleAtFixedRate(task, nanos, nanos, TimeUnit.NANOSECONDS);
    }

    private static List<ServerServiceDefinition> services(
            V3Api api, Replica replica, OpenStreams streams) {
        var services = new LinkedHashMap<String, ServerServiceDefinition.Builder>();
        Function<String, ServerServiceDefinition.Builder> of =
                name -> services.computeIfAbsent(name, ServerServiceDefinition::builder);
        api.unary().forEach(call -> add(of.apply(call.service()), call, replica));
        api.streaming().forEach(call -> add(of.apply(call.service()), call, streams));
        return services.values().stream().map(ServerServiceDefinition.Builder::build).toList();
    }

    private static <Q extends Message, A extends Message> void add(
            ServerServiceDefinition.Builder service, Rpc<Q, A> call, Replica replica) {
        service.addMethod(Incoming.of(call.method()), new UnaryHandler<>(call, replica));
    }

    private static <Q extends Message, A> void add(
            ServerServiceDefinition.Builder service, StreamingRpc<Q, A> call, OpenStreams streams) {
        service.addMethod(Incoming.of(call.method()), new StreamHandler<>(call, streams));
    }

    @Override
    public void close() throws InterruptedException {
        server.shutdown();
        streams.stop();
        if (!server.awaitTermination(FAREWELL_MILLIS, TimeUnit.MILLISECONDS)) {
            server.shutdownNow();
            server.awaitTermination(STOP_MILLIS, TimeUnit.MILLISECONDS);
        }
        loops.stop();
    }
}

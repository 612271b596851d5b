package turtlelab.etcdctl.client;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.channel.ChannelOption;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.grpc.GrpcChannels;
import turtlelab.common.client.grpc.LoginInterceptor;

/**
 * A v3 gRPC client that tries its endpoints in order. A write fails over only if it cannot have
 * been applied. If no endpoint responds, they are resolved again. Not thread-safe.
 */
public final class GrpcCluster implements AutoCloseable {

    /** How long to wait for a handshake before trying the next endpoint. */
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(1);

    private EndpointResolver resolver;
    private final GrpcTimeouts timeouts;
    private final ClientCredentials credentials;
    private final Function<String, ManagedChannel> opener;
    private final Map<String, ManagedChannel> channels = new HashMap<>();

    /**
     * Creates a client that connects lazily.
     *
     * @param endpoints {@code host:port} or URLs
     */
    public GrpcCluster(List<String> endpoints, GrpcTimeouts timeouts) {
        this(EndpointResolver.fixed(endpoints), timeouts, ClientCredentials.NONE);
    }

    /** A cluster whose endpoints may change. */
    public GrpcCluster(EndpointResolver resolver, GrpcTimeouts timeouts, ClientCredentials credentials) {
        this(resolver, timeouts, credentials, endpoint -> open(endpoint, timeouts, credentials));
    }

    GrpcCluster(
            EndpointResolver resolver,
            GrpcTimeouts timeouts,
            ClientCredentials credentials,
            Function<String, ManagedChannel> opener) {
        this.opener = opener;
        this.credentials = credentials;
        this.resolver = resolver;
        this.timeouts = timeouts;
    }

    public List<String> endpoints() {
        return resolver.known();
    }

    public ClientCredentials access() {
        return credentials;
    }

    /** Makes a call that is safe to retry. */
    public <T> T read(Function<Channel, T> call) throws GrpcCallException {
        return invoke(call, true);
    }

    /** Makes a call that must not be applied twice. */
    public <T> T write(Function<Channel, T> call) throws GrpcCallException {
        return invoke(call, false);
    }

    /** Calls this endpoint only. */
    public <T> T callEndpoint(String endpoint, Function<Channel, T> call) throws GrpcCallException {
        return invoke(endpoint, call, startTimeout(List.of(endpoint)));
    }

    private <T> T invoke(Function<Channel, T> call, boolean idempotent) throws GrpcCallException {
        var deadline = startTimeout(endpoints());
        var failure = new GrpcCallException("", Status.UNAVAILABLE, false);
        var rounds = List.<Supplier<List<String>>>of(this::endpoints, this::newEndpoints);
        for (var round : rounds) {
            var waiting = new ArrayDeque<>(round.get());
            while (!waiting.isEmpty()) {
                var endpoint = waiting.remove();
                if (isStalled(endpoint, deadline)) {
                    waiting.add(endpoint); // slow or paused: try it again later
                    continue;
                }
                var streams = new StreamDetector();
                try {
                    return invoke(endpoint, it -> call.apply(ClientInterceptors.intercept(it, streams)), deadline);
                } catch (GrpcCallException e) {
                    failure = e;
                    boolean canFailOver = e.isUnavailable() && !deadline.isExpired();
                    if (!canFailOver || (streams.hasStream() && !idempotent)) throw e;
                }
            }
        }
        throw failure;
    }

    /**
     * Starts the timeout of a call after building its first channel. That channel initializes gRPC and TLS in a new
     * JVM, which takes seconds on a busy host and is no wait for a member. Connecting counts, as it does in etcdctl.
     */
    private Deadline startTimeout(List<String> endpoints) {
        if (!endpoints.isEmpty()) {
            var _ = findChannel(endpoints.getFirst());
        }
        return deadline(timeouts.call());
    }

    /** Empty for an unknown host, which the call reports. */
    private Optional<ManagedChannel> findChannel(String endpoint) {
        try {
            return Optional.of(channels.computeIfAbsent(endpoint, opener));
        } catch (StatusRuntimeException _) {
            return Optional.empty();
        }
    }

    /** False once the deadline has expired, so that the call itself reports the timeout. */
    private boolean isStalled(String endpoint, Deadline deadline) {
        var channel = findChannel(endpoint);
        var limit = deadline(HANDSHAKE_TIMEOUT).minimum(deadline);
        return channel.isPresent() && StalledEndpointDetector.isStalled(limit, channel.get()) && !deadline.isExpired();
    }

    /** Resolves the endpoints again and returns the new ones. */
    private List<String> newEndpoints() {
        var before = endpoints();
        resolver = resolver.refresh();
        return endpoints().stream().filter(it -> !before.contains(it)).toList();
    }

    private <T> T invoke(String endpoint, Function<Channel, T> call, Deadline deadline) throws GrpcCallException {
        try {
            var channel = channels.computeIfAbsent(endpoint, opener);
            var limited = GrpcChannels.withDeadline(channel, deadline);
            return LoginInterceptor.callAs(credentials, limited, call);
        } catch (StatusRuntimeException e) {
            throw new GrpcCallException(endpoint, e.getStatus(), !isNotConnected(e));
        }
    }

    private static boolean isNotConnected(Throwable failure) {
        for (var cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException
                    || cause instanceof UnknownHostException
                    || cause instanceof NoRouteToHostException
                    || cause instanceof SSLHandshakeException
                    || isClosedSocketFile(cause)) {
                return true;
            }
        }
        return false;
    }

    /** Java has no exceptions of their own for a socket's file that is missing or forbidden. */
    private static boolean isClosedSocketFile(Throwable failure) {
        var text = String.valueOf(failure.getMessage());
        return failure instanceof SocketException
                && (text.startsWith("No such file") || text.startsWith("Permission denied"));
    }

    private static ManagedChannel open(String endpoint, GrpcTimeouts timeouts, ClientCredentials credentials) {
        var builder = GrpcChannels.to(endpoint, credentials)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        timeouts.dial().toMillis());
        if (timeouts.keepalive().isPositive()) {
            builder.keepAliveTime(timeouts.keepalive().toNanos(), TimeUnit.NANOSECONDS);
        }
        if (timeouts.keepaliveTimeout().isPositive()) {
            builder.keepAliveTimeout(timeouts.keepaliveTimeout().toNanos(), TimeUnit.NANOSECONDS);
        }
        return builder.build();
    }

    private static Deadline deadline(Duration limit) {
        return Deadline.after(limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}

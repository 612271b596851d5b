package turtlelab.etcdctl.v3;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import turtlelab.common.base.SocketUrl;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.grpc.LoginInterceptor;
import turtlelab.etcdctl.client.EndpointResolver;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.client.GrpcClusterFactory;
import turtlelab.etcdctl.client.GrpcTimeouts;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.GlobalFlags;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.http.SrvDiscoveryFlags;

/** A client factory with the endpoints and timeouts of a command line. */
record V3Connections(EndpointResolver resolver, GrpcTimeouts timeouts, ClientCredentials credentials)
        implements GrpcClusterFactory {

    private static final GrpcTimeouts DEFAULTS = GrpcTimeouts.of(Duration.ofSeconds(2), Duration.ofSeconds(5));
    private static final Pattern SCHEME = Pattern.compile("(?i)^https?://");
    private static final int BAD_CONNECTION = 2;
    private static final Duration FOR_EVER = Duration.ofDays(36_500);

    /**
     * Reads the flags.
     *
     * @throws CtlException if an endpoint is invalid
     */
    static V3Connections of(ParsedFlags flags) {
        var endpoints = SrvDiscoveryFlags.endpoints(flags)
                .or(() -> flags.text(GlobalFlags.ENDPOINTS).map(V3Connections::listed))
                .orElse(List.of("127.0.0.1:2379"));
        var timeouts = new GrpcTimeouts(
                flags.duration(V3Flags.DIAL_TIMEOUT, DEFAULTS.dial()),
                flags.duration(V3Flags.COMMAND_TIMEOUT, DEFAULTS.call()),
                flags.duration(V3Flags.KEEPALIVE_TIME, DEFAULTS.keepalive()),
                flags.duration(V3Flags.KEEPALIVE_TIMEOUT, DEFAULTS.keepaliveTimeout()));
        var resolver = new EndpointResolver(endpoints, () -> resolveAgain(flags, endpoints));
        return new V3Connections(resolver, timeouts, ClientCredentials.NONE).checked();
    }

    /** Ignores surrounding spaces and quotes, empty items and paths. */
    private static List<String> listed(String text) {
        if (text.isEmpty()) {
            throw new CtlException(BAD_CONNECTION, "Error: etcdclient: no available endpoints");
        }
        var endpoints = new ArrayList<String>();
        for (var item : text.split(",", -1)) {
            var endpoint = item.strip().replaceFirst("^\"(.*)\"$", "$1");
            endpoint = SCHEME.matcher(endpoint).replaceFirst(it -> it.group().toLowerCase(Locale.ROOT));
            endpoint = endpoint.replaceFirst("^(https?://[^/]+)/.+$", "$1");
            if (!endpoint.isEmpty()) {
                endpoints.add(endpoint.replaceFirst(
                        "^(?<scheme>https?://|)(?=:\\d)", "${scheme}127.0.0.1")); // no host is this one
            }
        }
        return endpoints.isEmpty() ? List.of(text) : endpoints;
    }

    /** Keeps the known endpoints if DNS is unreachable too. */
    private static List<String> resolveAgain(ParsedFlags flags, List<String> known) {
        try {
            return of(flags).endpoints();
        } catch (CtlException _) {
            return known;
        }
    }

    List<String> endpoints() {
        return resolver.known();
    }

    V3Connections with(ClientCredentials other) {
        return new V3Connections(resolver, timeouts, other);
    }

    /** As in etcdctl a login is a part of connecting, and fails as that does. */
    void logIn(GrpcCluster cluster) {
        try {
            if (credentials.login().isPresent()) {
                cluster.read(new LoginInterceptor(credentials.login().get())::renew);
            }
        } catch (GrpcCallException e) {
            throw new CtlException(BAD_CONNECTION, "Error: " + CtlErrors.text(e) + CtlErrors.cause(e, cluster));
        }
    }

    /** Returns a factory with the same timeouts for another cluster. */
    V3Connections to(String endpoint) {
        return new V3Connections(EndpointResolver.fixed(List.of(endpoint)), timeouts, credentials).checked();
    }

    private V3Connections checked() {
        for (var endpoint : endpoints()) {
            if (SocketUrl.parse(endpoint).isEmpty()
                    && !endpoint.matches("(https?://)?(\\[[^]]+]|[^:/\\s]+):\\d{1,5}/?")) {
                throw new CtlException(
                        CtlErrors.FAILED,
                        "Error: context deadline exceeded\nendpoint \"%s\" is not host:port".formatted(endpoint));
            }
        }
        return this;
    }

    @Override
    public GrpcCluster withTimeout() {
        return new GrpcCluster(resolver, timeouts, credentials);
    }

    /** Creates a client for some of the endpoints. */
    GrpcCluster withTimeout(List<String> some) {
        return new GrpcCluster(EndpointResolver.fixed(some), timeouts, credentials);
    }

    @Override
    public GrpcCluster withoutTimeout() {
        return new GrpcCluster(resolver, timeouts.withCall(FOR_EVER), credentials);
    }
}

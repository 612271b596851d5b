package turtlelab.ctl.v3;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import turtlelab.ctl.client.Access;
import turtlelab.ctl.client.CallFailed;
import turtlelab.ctl.client.Clusters;
import turtlelab.ctl.client.GrpcCluster;
import turtlelab.ctl.client.Patience;
import turtlelab.ctl.client.Whereabouts;
import turtlelab.ctl.flag.CtlFailure;
import turtlelab.ctl.flag.Flags;
import turtlelab.ctl.flag.GlobalFlags;
import turtlelab.ctl.wire.SrvRecords;
import turtlelab.join.base.SocketUrl;

/**
 * A client factory with the endpoints and timeouts of a command line.
 */
record Connections(Whereabouts whereabouts, Patience patience, Access access) implements Clusters {

    private static final Patience USUAL = Patience.of(Duration.ofSeconds(2), Duration.ofSeconds(5));
    private static final int BAD_CONNECTION = 2;
    private static final Duration FOR_EVER = Duration.ofDays(36_500);

    /**
 * Reads the flags.
 * @throws CtlFailure if an endpoint is invalid
 */
    static Connections of(Flags flags) {
        var endpoints =
                SrvRecords.endpoints(flags)
                        .or(() -> flags.text(GlobalFlags.ENDPOINTS).map(Connections::listed))
                        .orElse(List.of("127.0.0.1:2379"));
        var patience =
                new Patience(
                        flags.duration(V3Flags.DIAL_TIMEOUT, USUAL.dial()),
                        flags.duration(V3Flags.COMMAND_TIMEOUT, USUAL.call()),
                        flags.duration(V3Flags.KEEPALIVE_TIME, USUAL.keepalive()),
                        flags.duration(V3Flags.KEEPALIVE_TIMEOUT, USUAL.answer()));
        var whereabouts = new Whereabouts(endpoints, () -> anew(flags, endpoints));
        return new Connections(whereabouts, patience, Access.OPEN).checked();
    }

    /**
 * Ignores surrounding spaces, empty items and paths.
 */
    private static List<String> listed(String text) {
        if (text.isEmpty()) {
            throw new CtlFailure(BAD_CONNECTION, "Error: etcdclient: no available endpoints");
        }
        var endpoints =
                Arrays.stream(text.split(",", -1))
                        .map(String::strip)
                        .filter(endpoint -> !endpoint.isEmpty())
                        .map(endpoint -> endpoint.replaceFirst("^(https?://[^/]+)/.+$", "$1"))
                        .toList();
        return endpoints.isEmpty() ? List.of(text) : endpoints;
    }

    /**
 * Keeps the known endpoints if DNS is unreachable too.
 */
    private static List<String> anew(Flags flags, List<String> known) {
        try {
            return of(flags).endpoints();
        } catch (CtlFailure _) {
            return known;
        }
    }

    List<String> endpoints() {
        return whereabouts.known();
    }

    Connections with(Access other) {
        return new Connections(whereabouts, patience, other);
    }

    /** As in etcdctl a login is a part of connecting, and fails as that does. */
    void logIn(GrpcCluster cluster) {
        try {
            if (access.login().isPresent()) {
                cluster.read(access.login().get()::renew);
            }
        } catch (CallFailed e) {
            throw new CtlFailure(
                    BAD_CONNECTION, "Error: " + Failures.text(e) + Failures.cause(e, cluster));
        }
    }

    /**
 * Returns a factory with the same timeouts for another cluster.
 */
    Connections to(String endpoint) {
        return new Connections(Whereabouts.fixed(List.of(endpoint)), patience, access).checked();
    }

    private Connections checked() {
        for (var endpoint : endpoints()) {
            if (SocketUrl.parse(endpoint).isEmpty()
                    && !endpoint.matches("(https?://)?(\\[[^]]+]|[^:/\\s]+):\\d{1,5}/?")) {
                throw new CtlFailure(
                        Failures.FAILED,
                        "Error: context deadline exceeded\nendpoint \"%s\" is not host:port"
                                .formatted(endpoint));
            }
        }
        return this;
    }

    @Override
    public GrpcCluster limited() {
        return new GrpcCluster(whereabouts, patience, access);
    }

    /**
 * Creates a client for some of the endpoints.
 */
    GrpcCluster limited(List<String> some) {
        return new GrpcCluster(Whereabouts.fixed(some), patience, access);
    }

    @Override
    public GrpcCluster patient() {
        return new GrpcCluster(whereabouts, patience.withCall(FOR_EVER), access);
    }
}

package turtlelab.etcdctl.v3;

import io.grpc.Channel;
import io.grpc.Status;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.StatusRequest;
import turtlelab.common.tls.TlsErrors;
import turtlelab.etcdctl.client.EndpointResolver;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.client.GrpcTimeouts;
import turtlelab.etcdctl.flag.CtlException;

/** A formatter of failed calls: etcdctl's message, plus a line that names the likely cause. */
public final class CtlErrors {

    /** The exit code for a failed or rejected call. */
    public static final int FAILED = 1;

    /** The exit code for invalid arguments. */
    static final int BAD_ARGUMENTS = 128;

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    private static final int PROBE_ATTEMPTS = 3;

    private CtlErrors() {}

    /** Returns the exception for a failed call. */
    public static CtlException of(GrpcCallException failure, GrpcCluster cluster) {
        return new CtlException(FAILED, "Error: " + text(failure) + cause(failure, cluster));
    }

    /** Returns the exception for invalid arguments. */
    public static CtlException badArguments(String text) {
        return new CtlException(BAD_ARGUMENTS, "Error: " + text);
    }

    /** Returns etcdctl's message for the failure. */
    public static String text(GrpcCallException failure) {
        var status = failure.status();
        var text = status.getDescription() == null ? "" : status.getDescription();
        if (text.startsWith("etcdserver: ")) {
            return text;
        }
        if (failure.isTimeout() || failure.isUnavailable()) {
            return "context deadline exceeded";
        }
        return "rpc error: code = " + goName(status.getCode()) + " desc = " + text;
    }

    private static String goName(Status.Code code) {
        return Arrays.stream(code.name().split("_"))
                .map(it -> it.charAt(0) + it.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }

    /** The likely cause, as a line of its own; empty when the failure says it all. */
    public static String cause(GrpcCallException failure, GrpcCluster cluster) {
        var endpoint = failure.endpoint();
        boolean isNotGrpc = text(failure).matches("(?s).*(http2 exception|HTTP status code).*");
        if (!isNotGrpc && !text(failure).equals("context deadline exceeded")) {
            return "";
        }
        if (endpoint.replaceFirst("/$", "").endsWith(":2380")) {
            return "\n" + endpoint + ": 2380 is the peer port; clients use 2379";
        }
        if (isNotGrpc) {
            return "\n" + endpoint + ": this port does not serve gRPC: use a client URL, not that of peers or metrics";
        }
        var tlsError = TlsErrors.describe(failure.status().getCause());
        if (tlsError.isPresent()) {
            return "\n" + endpoint + ": " + tlsError.get();
        }
        if (!failure.wasSent()) {
            return "\n" + endpoint + ": no connection: is a node running there?";
        }
        return leaderless(cluster);
    }

    /** Asks again after a timeout, which a stall of this host causes as well as a paused node. */
    private static long askForLeader(GrpcCluster cluster) throws GrpcCallException {
        Function<Channel, Long> leader = channel -> MaintenanceGrpc.newBlockingStub(channel)
                .status(StatusRequest.getDefaultInstance())
                .getLeader();
        for (int attempt = 1; ; attempt++) {
            try {
                return cluster.read(leader);
            } catch (GrpcCallException e) {
                if (!e.isTimeout() || attempt == PROBE_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private static String leaderless(GrpcCluster failed) {
        try (var cluster = new GrpcCluster(
                EndpointResolver.fixed(failed.endpoints()),
                GrpcTimeouts.of(PROBE_TIMEOUT, PROBE_TIMEOUT),
                failed.access())) {
            return askForLeader(cluster) == 0 ? "\nthis member has no leader: a majority must run, and reach it" : "";
        } catch (GrpcCallException e) {
            return "\n"
                    + e.endpoint()
                    + (e.isUnavailable() && e.wasSent()
                            ? ": connection closed: check the address, http or https, and its log"
                            : ": no answer: is the node paused or cut off?");
        }
    }
}

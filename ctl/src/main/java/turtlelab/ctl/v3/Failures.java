package turtlelab.ctl.v3;

import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.grpc.Status;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import turtlelab.ctl.client.CallFailed;
import turtlelab.ctl.client.GrpcCluster;
import turtlelab.ctl.client.Patience;
import turtlelab.ctl.client.Whereabouts;
import turtlelab.ctl.flag.CtlFailure;
import turtlelab.join.tls.TlsTrouble;

/**
 * A formatter of failed calls: etcdctl's message, plus a line that names the likely cause.
 */
public final class Failures {

    /**
 * The exit code for a failed or rejected call.
 */
    public static final int FAILED = 1;

    /**
 * The exit code for invalid arguments.
 */
    static final int BAD_ARGUMENTS = 128;

    private static final Duration LOOK = Duration.ofSeconds(1);

    private Failures() {}

    /**
 * Returns the exception for a failed call.
 */
    public static CtlFailure of(CallFailed failure, GrpcCluster cluster) {
        return new CtlFailure(FAILED, "Error: " + text(failure) + cause(failure, cluster));
    }

    /**
 * Returns the exception for invalid arguments.
 */
    public static CtlFailure badArguments(String text) {
        return new CtlFailure(BAD_ARGUMENTS, "Error: " + text);
    }

    /**
 * Returns etcdctl's message for the failure.
 */
    public static String text(CallFailed failure) {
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
    public static String cause(CallFailed failure, GrpcCluster cluster) {
        var endpoint = failure.endpoint();
        if (!text(failure).equals("context deadline exceeded")) {
            return "";
        }
        if (endpoint.replaceFirst("/$", "").endsWith(":2380")) {
            return "\n" + endpoint + ": 2380 is the peer port; clients use 2379";
        }
        var trouble = TlsTrouble.in(failure.status().getCause());
        if (trouble.isPresent()) {
            return "\n" + endpoint + ": " + trouble.get();
        }
        if (!failure.wasSent()) {
            return "\n" + endpoint + ": no connection: is a node running there?";
        }
        return leaderless(cluster);
    }

    private static String leaderless(GrpcCluster asked) {
        try (var cluster =
                new GrpcCluster(
                        Whereabouts.fixed(asked.endpoints()),
                        Patience.of(LOOK, LOOK),
                        asked.access())) {
            long leader =
                    cluster.read(
                            channel ->
                                    MaintenanceGrpc.newBlockingStub(channel)
                                            .status(StatusRequest.getDefaultInstance())
                                            .getLeader());
            return leader == 0
                    ? "\nthis member has no leader: a majority must run, and reach it"
                    : "";
        } catch (CallFailed e) {
            return "\n"
                    + e.endpoint()
                    + (e.isUnavailable() && e.wasSent()
                            ? ": connection closed: check the address, http or https, and its log"
                            : ": no answer: is the node paused or cut off?");
        }
    }
}

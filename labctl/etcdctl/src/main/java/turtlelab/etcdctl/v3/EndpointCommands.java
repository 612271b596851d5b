package turtlelab.etcdctl.v3;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import turtlelab.api.AlarmRequest;
import turtlelab.api.ClusterGrpc;
import turtlelab.api.KVGrpc;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.MemberListRequest;
import turtlelab.api.MoveLeaderRequest;
import turtlelab.api.RangeRequest;
import turtlelab.api.StatusRequest;
import turtlelab.api.StatusResponse;
import turtlelab.common.base.Clock;
import turtlelab.common.base.InParallel;
import turtlelab.common.tls.TlsErrors;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.display.Display;
import turtlelab.etcdctl.display.EndpointHealth;
import turtlelab.etcdctl.display.EndpointStatus;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.GoFlagException;
import turtlelab.etcdctl.flag.HexId;
import turtlelab.etcdctl.flag.ParsedFlags;

/** {@code endpoint health|status} and {@code move-leader}, which call endpoints individually. */
final class EndpointCommands {

    private static final RangeRequest PROBE =
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("health")).build();

    /** A serializable read, which needs no quorum. */
    private static final RangeRequest WARM_UP =
            PROBE.toBuilder().setSerializable(true).build();

    private final Function<List<String>, GrpcCluster> opener;
    private final GrpcCluster cluster;
    private final Display display;
    private final Clock time;
    private final UnaryOperator<String> route;

    /**
     * Creates the commands.
     *
     * @param opener creates a client with the command line's timeouts
     * @param route maps an advertised URL to the one to dial
     */
    EndpointCommands(
            Function<List<String>, GrpcCluster> opener,
            GrpcCluster cluster,
            Display display,
            Clock time,
            UnaryOperator<String> route) {
        this.route = route;
        this.opener = opener;
        this.cluster = cluster;
        this.display = display;
        this.time = time;
    }

    void health(ParsedFlags flags, PrintStream err) throws InterruptedException {
        var findings = InParallel.map(of(flags), it -> health(it, err));
        display.health(findings);
        if (!findings.stream().allMatch(EndpointHealth::isHealthy)) {
            throw new CtlException(CtlErrors.FAILED, "Error: unhealthy cluster");
        }
    }

    /** Times a single request, after another one has warmed up this JVM. */
    private EndpointHealth health(String endpoint, PrintStream err) {
        try (var one = opener.apply(List.of(endpoint))) {
            var first = health(endpoint, one, WARM_UP, err);
            var second = first.isHealthy() ? health(endpoint, one, PROBE, err) : first;
            return second.isHealthy() ? new EndpointHealth(endpoint, second.length(), alarmError(one)) : second;
        }
    }

    private EndpointHealth health(String endpoint, GrpcCluster one, RangeRequest probe, PrintStream err) {
        long start = time.nanos();
        var error = "";
        try {
            one.read(channel -> KVGrpc.newBlockingStub(channel).range(probe));
        } catch (GrpcCallException e) {
            boolean isRefused = e.status().getCode() == Status.Code.PERMISSION_DENIED;
            error = isRefused ? "" : CtlErrors.text(e);
            // etcdctl, too, reports a failed handshake as a timeout, and has the cause in a warning before that.
            TlsErrors.describe(e.status().getCause()).ifPresent(it -> err.println(endpoint + ": " + it));
        }
        return new EndpointHealth(endpoint, Duration.ofNanos(time.nanos() - start), error);
    }

    /** Empty without alarms, and for a user who may not list them. */
    private static String alarmError(GrpcCluster one) {
        try {
            var alarms = one.read(channel ->
                            MaintenanceGrpc.newBlockingStub(channel).alarm(AlarmRequest.getDefaultInstance()))
                    .getAlarmsList();
            return alarms.isEmpty()
                    ? ""
                    : alarms.stream()
                            .map(it -> it.getAlarm() + " ")
                            .collect(Collectors.joining("", "Active Alarm(s): ", ""));
        } catch (GrpcCallException e) {
            return e.status().getCode() == Status.Code.PERMISSION_DENIED ? "" : "Unable to fetch the alarm list";
        }
    }

    void status(ParsedFlags flags, PrintStream err) {
        var found = new ArrayList<EndpointStatus>();
        var endpoints = of(flags);
        for (var endpoint : endpoints) {
            try {
                found.add(new EndpointStatus(endpoint, status(endpoint)));
            } catch (GrpcCallException e) {
                err.println("Failed to get the status of endpoint %s (%s)%s"
                        .formatted(endpoint, CtlErrors.text(e), CtlErrors.cause(e, cluster)));
            }
        }
        display.status(found);
        if (found.size() < endpoints.size()) {
            throw new CtlException(CtlErrors.FAILED, "");
        }
    }

    private StatusResponse status(String endpoint) throws GrpcCallException {
        var request = StatusRequest.getDefaultInstance();
        return cluster.callEndpoint(
                endpoint, channel -> MaintenanceGrpc.newBlockingStub(channel).status(request));
    }

    /** The endpoints of the command line, or those of all members. */
    List<String> of(ParsedFlags flags) {
        if (!flags.isOn("cluster")) {
            return cluster.endpoints();
        }
        try {
            var request = MemberListRequest.getDefaultInstance();
            return cluster
                    .read(channel -> ClusterGrpc.newBlockingStub(channel).memberList(request))
                    .getMembersList()
                    .stream()
                    .flatMap(it -> it.getClientURLsList().stream())
                    .map(route)
                    .toList();
        } catch (GrpcCallException e) {
            throw new CtlException(
                    CtlErrors.FAILED,
                    "Error: failed to fetch endpoints from etcd cluster member list: "
                            + CtlErrors.text(e)
                            + CtlErrors.cause(e, cluster));
        }
    }

    void moveLeader(ParsedFlags flags) throws GrpcCallException {
        if (flags.args().size() != 1) {
            throw CtlErrors.badArguments("move-leader command needs 1 argument");
        }
        long target = target(flags.args().getFirst());
        for (var endpoint : cluster.endpoints()) {
            var status = status(endpoint);
            if (new EndpointStatus(endpoint, status).isLeader()) {
                var request = MoveLeaderRequest.newBuilder().setTargetID(target).build();
                var response = cluster.callEndpoint(
                        endpoint,
                        channel -> MaintenanceGrpc.newBlockingStub(channel).moveLeader(request));
                display.moveLeader(status.getLeader(), target, response);
                return;
            }
        }
        throw CtlErrors.badArguments("no leader endpoint given at [" + String.join(" ", cluster.endpoints()) + "]");
    }

    private static long target(String arg) {
        try {
            return HexId.unsigned(arg);
        } catch (GoFlagException e) {
            throw CtlErrors.badArguments(String.valueOf(e.getMessage()));
        }
    }
}

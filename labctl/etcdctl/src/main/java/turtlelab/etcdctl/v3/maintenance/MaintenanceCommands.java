package turtlelab.etcdctl.v3.maintenance;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import turtlelab.api.AlarmMember;
import turtlelab.api.AlarmRequest;
import turtlelab.api.AlarmResponse;
import turtlelab.api.CompactionRequest;
import turtlelab.api.DefragmentRequest;
import turtlelab.api.DowngradeRequest;
import turtlelab.api.DowngradeRequest.DowngradeAction;
import turtlelab.api.HashKVRequest;
import turtlelab.api.KVGrpc;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.common.base.StdStreams;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.display.Display;
import turtlelab.etcdctl.display.EndpointHash;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.v3.CtlErrors;

/** {@code compaction}, {@code alarm}, {@code defrag} and {@code endpoint hashkv}. */
public final class MaintenanceCommands {
    private final GrpcCluster cluster;
    private final Display display;
    private final StdStreams streams;

    public MaintenanceCommands(GrpcCluster cluster, Display display, StdStreams streams) {
        this.cluster = cluster;
        this.display = display;
        this.streams = streams;
    }

    public void compact(ParsedFlags flags) throws GrpcCallException {
        if (flags.args().size() != 1) {
            throw CtlErrors.badArguments("compaction command needs 1 argument");
        }
        var arg = flags.args().getFirst();
        var request = CompactionRequest.newBuilder()
                .setRevision(revision(arg))
                .setPhysical(flags.isOn("physical"))
                .build();
        cluster.write(channel -> KVGrpc.newBlockingStub(channel).compact(request));
        streams.out().println("compacted revision " + request.getRevision());
    }

    private static long revision(String arg) {
        try {
            return Long.parseLong(arg);
        } catch (NumberFormatException _) {
            throw new CtlException(
                    CtlErrors.FAILED, "Error: strconv.ParseInt: parsing \"" + arg + "\": invalid syntax");
        }
    }

    public void downgrade(DowngradeAction action, ParsedFlags flags) throws GrpcCallException {
        var verb = action.name().toLowerCase(Locale.ROOT);
        boolean cancels = action == DowngradeAction.CANCEL;
        if (flags.args().size() != (cancels ? 0 : 1)) {
            throw CtlErrors.badArguments(
                    "downgrade %s takes %s".formatted(verb, cancels ? "no argument" : "the target version"));
        }
        var request = DowngradeRequest.newBuilder()
                .setAction(action)
                .setVersion(String.join("", flags.args()))
                .build();
        var response = cluster.write(it -> MaintenanceGrpc.newBlockingStub(it).downgrade(request));
        display.message(
                response, List.of("Downgrade %s success, cluster version %s".formatted(verb, response.getVersion())));
    }

    public void listAlarms(ParsedFlags flags) throws GrpcCallException {
        if (!flags.args().isEmpty()) {
            throw CtlErrors.badArguments("alarm list command accepts no arguments");
        }
        display.alarms(alarms());
    }

    public void disarm(ParsedFlags flags) throws GrpcCallException {
        if (!flags.args().isEmpty()) {
            throw CtlErrors.badArguments("alarm disarm command accepts no arguments");
        }
        var disarmed = AlarmResponse.newBuilder();
        for (var alarm : alarms().getAlarmsList()) {
            disarmed.addAllAlarms(disarm(alarm).getAlarmsList());
        }
        display.alarms(disarmed.build());
    }

    private AlarmResponse alarms() throws GrpcCallException {
        return send(AlarmRequest.getDefaultInstance());
    }

    private AlarmResponse disarm(AlarmMember alarm) throws GrpcCallException {
        return send(AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                .setMemberID(alarm.getMemberID())
                .setAlarmValue(alarm.getAlarmValue())
                .build());
    }

    private AlarmResponse send(AlarmRequest request) throws GrpcCallException {
        return cluster.read(channel -> MaintenanceGrpc.newBlockingStub(channel).alarm(request));
    }

    /** Calls each endpoint, since each defragments its own file. */
    public void defragment(List<String> endpoints) {
        boolean failed = false;
        for (var endpoint : endpoints) {
            try {
                cluster.callEndpoint(
                        endpoint,
                        channel -> MaintenanceGrpc.newBlockingStub(channel)
                                .defragment(DefragmentRequest.getDefaultInstance()));
                streams.out().println("Finished defragmenting etcd member[" + endpoint + "]");
            } catch (GrpcCallException e) {
                failed = true;
                streams.err()
                        .println("Failed to defragment etcd member[%s] (%s)%s"
                                .formatted(endpoint, CtlErrors.text(e), CtlErrors.cause(e, cluster)));
            }
        }
        if (failed) {
            throw new CtlException(CtlErrors.FAILED, "");
        }
    }

    /** Calls each endpoint individually. */
    public void hashes(ParsedFlags flags, List<String> endpoints) {
        var request =
                HashKVRequest.newBuilder().setRevision(flags.number("rev", 0)).build();
        var found = new ArrayList<EndpointHash>();
        var error = "";
        for (var endpoint : endpoints) {
            try {
                var hash = cluster.callEndpoint(
                        endpoint,
                        channel -> MaintenanceGrpc.newBlockingStub(channel).hashKV(request));
                found.add(new EndpointHash(endpoint, hash));
            } catch (GrpcCallException e) {
                error = CtlErrors.text(e);
                streams.err()
                        .println("Failed to get the hash of endpoint %s (%s)%s"
                                .formatted(endpoint, error, CtlErrors.cause(e, cluster)));
            }
        }
        display.hashes(found);
        if (!error.isEmpty()) {
            throw new CtlException(CtlErrors.FAILED, "Error: " + error);
        }
    }
}

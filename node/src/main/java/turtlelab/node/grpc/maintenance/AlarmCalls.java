package turtlelab.node.grpc.maintenance;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import turtlelab.api.AlarmMember;
import turtlelab.api.AlarmRequest;
import turtlelab.api.AlarmResponse;
import turtlelab.api.AlarmType;
import turtlelab.node.base.MemberId;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.alarm.Alarm;
import turtlelab.node.state.alarm.RaisedAlarm;

/**
 * The Alarm call, which lists, raises and disarms alarms through Raft. Requests that crash etcd 3.4
 * (an unknown action, an alarm of type NONE) are rejected.
 */
final class AlarmCalls {

    private final Replica replica;

    AlarmCalls(Replica replica) {
        this.replica = replica;
    }

    CompletableFuture<RpcResult<AlarmResponse>> alarm(AlarmRequest request) {
        return switch (request.getAction()) {
            case GET -> list(request.getAlarm());
            case ACTIVATE ->
                kind(request.getAlarm())
                        .map(kind -> change(new Command.RaiseAlarm(raised(request, kind))))
                        .orElseGet(() -> completed(RpcResult.failed(EtcdError.UNKNOWN_ALARM)));
            case DEACTIVATE ->
                kind(request.getAlarm())
                        .map(kind -> change(new Command.DisarmAlarm(raised(request, kind))))
                        .orElseGet(() -> completed(RpcResult.ok(message(List.of()))));
            case UNRECOGNIZED -> completed(RpcResult.failed(EtcdError.UNKNOWN_ALARM));
        };
    }

    /** Formats an alarm as etcd does in the errors of Status. */
    static String text(RaisedAlarm alarm) {
        return "memberID:%s alarm:%s "
                .formatted(Long.toUnsignedString(alarm.member().value()), alarm.alarm());
    }

    private CompletableFuture<RpcResult<AlarmResponse>> list(AlarmType type) {
        return replica.readIndex()
                .thenApply(readIndex -> readIndex.confirmed()
                        ? RpcResult.ok(message(listed(type)))
                        : RpcResult.failed(EtcdError.of(readIndex)));
    }

    private List<RaisedAlarm> listed(AlarmType type) {
        return replica.state().alarms().stream()
                .filter(one -> type == AlarmType.NONE || type(one.alarm()) == type)
                .toList();
    }

    private CompletableFuture<RpcResult<AlarmResponse>> change(Command command) {
        return replica.execute(command).thenApply(AlarmCalls::reply);
    }

    private static RpcResult<AlarmResponse> reply(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Applied(ApplyResult.Alarmed(var alarms), var _, var _) -> RpcResult.ok(message(alarms));
            case Outcome.Applied(ApplyResult.Refused(var why), var _, var _) -> RpcResult.refused(why);
            case Outcome.Applied(var other, var _, var _) ->
                throw new IllegalStateException("unexpected result of an alarm command: " + other);
            case Outcome.NotApplied(var reason) -> RpcResult.failed(EtcdError.of(reason));
            case Outcome.Unknown(var reason) -> RpcResult.failed(EtcdError.of(reason));
        };
    }

    private static RaisedAlarm raised(AlarmRequest request, Alarm kind) {
        return new RaisedAlarm(new MemberId(request.getMemberID()), kind);
    }

    private static Optional<Alarm> kind(AlarmType type) {
        return Stream.of(Alarm.values()).filter(kind -> type(kind) == type).findFirst();
    }

    private static AlarmType type(Alarm kind) {
        return switch (kind) {
            case NOSPACE -> AlarmType.NOSPACE;
            case CORRUPT -> AlarmType.CORRUPT;
        };
    }

    private static AlarmResponse message(List<RaisedAlarm> alarms) {
        var response = AlarmResponse.newBuilder();
        for (var one : alarms) {
            response.addAlarms(
                    AlarmMember.newBuilder().setMemberID(one.member().value()).setAlarm(type(one.alarm())));
        }
        return response.build();
    }

    private static <A> CompletableFuture<RpcResult<A>> completed(RpcResult<A> rpcResult) {
        return CompletableFuture.completedFuture(rpcResult);
    }
}

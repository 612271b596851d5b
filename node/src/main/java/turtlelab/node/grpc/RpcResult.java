package turtlelab.node.grpc;

import java.util.function.Function;
import turtlelab.node.replica.Outcome;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Rejection;

/** The result of a call: a response message or an etcd error. */
public sealed interface RpcResult<A> {
    /** A response. */
    record Ok<A>(A message) implements RpcResult<A> {}

    /** A rejection or an indeterminate outcome, depending on the error. */
    record Failed<A>(EtcdError error) implements RpcResult<A> {}

    /** Converts a command's outcome to a response or an error. */
    static <A> RpcResult<A> of(Outcome outcome, Function<Outcome.Applied, A> message) {
        return switch (outcome) {
            case Outcome.Applied(ApplyResult.Refused(var rejection), var _, var _) -> refused(rejection);
            case Outcome.Applied applied -> ok(message.apply(applied));
            case Outcome.NotApplied(var reason) -> failed(EtcdError.of(reason));
            case Outcome.Unknown(var reason) -> failed(EtcdError.of(reason));
        };
    }

    static <A> RpcResult<A> ok(A message) {
        return new Ok<>(message);
    }

    static <A> RpcResult<A> failed(EtcdError error) {
        return new Failed<>(error);
    }

    static <A> RpcResult<A> refused(Rejection rejection) {
        return new Failed<>(EtcdError.of(rejection));
    }
}

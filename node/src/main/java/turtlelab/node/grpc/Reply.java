package turtlelab.node.grpc;

import java.util.function.Function;
import turtlelab.node.grpc.room.Held;
import turtlelab.node.replica.Outcome;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.Result;

/**
 * The result of a call: a response message or an etcd error.
 */
public sealed interface Reply<A> {
    /**
 * A response.
 * @param held its memory, reserved until it is sent or discarded
 */
    record Ok<A>(A message, Held held) implements Reply<A> {}

    /**
 * A rejection or an indeterminate outcome, depending on the error.
 */
    record Failed<A>(EtcdError error) implements Reply<A> {}

    /**
 * Converts a command's outcome to a response or an error.
 */
    static <A> Reply<A> of(Outcome outcome, Function<Outcome.Applied, A> message) {
        return switch (outcome) {
            case Outcome.Applied(Result.Refused(var rejection), _, _) -> refused(rejection);
            case Outcome.Applied applied -> ok(message.apply(applied));
            case Outcome.NotApplied(var reason) -> failed(EtcdError.of(reason));
            case Outcome.Unknown(var reason) -> failed(EtcdError.of(reason));
        };
    }

    static <A> Reply<A> ok(A message) {
        return new Ok<>(message, Held.NOTHING);
    }

    static <A> Reply<A> failed(EtcdError error) {
        return new Failed<>(error);
    }

    static <A> Reply<A> refused(Rejection rejection) {
        return new Failed<>(EtcdError.of(rejection));
    }
}

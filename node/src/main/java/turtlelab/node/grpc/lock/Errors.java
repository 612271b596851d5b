package turtlelab.node.grpc.lock;

import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.Reply;
import turtlelab.node.replica.Outcome;

/**
 * A mapper from failed lock and election writes to etcd's errors.
 */
final class Errors {
    private Errors() {}

    static EtcdError of(Outcome outcome) {
        return switch (Reply.of(outcome, Outcome.Applied::index)) {
            case Reply.Failed<Long>(var error) -> of(error);
            case Reply.Ok<Long> _ -> EtcdError.NOT_ELECTED;
        };
    }

    /**
 * Some get the code UNKNOWN, since etcd passes on the errors of its embedded client.
 */
    static EtcdError of(EtcdError error) {
        return switch (error) {
            case LEASE_NOT_FOUND -> EtcdError.NO_LEASE_FOR_LOCK;
            case USER_EMPTY -> EtcdError.NO_USER_FOR_LOCK;
            case PERMISSION_DENIED -> EtcdError.NO_RIGHT_TO_LOCK;
            default -> error;
        };
    }

    static <A> Reply<A> in(Reply<A> reply) {
        return reply instanceof Reply.Failed<A>(var error) ? Reply.failed(of(error)) : reply;
    }
}

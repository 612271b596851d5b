package turtlelab.node.grpc.lock;

import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.replica.Outcome;

/** A mapper from failed lock and election writes to etcd's errors. */
final class LockErrors {
    private LockErrors() {}

    static EtcdError of(Outcome outcome) {
        return switch (RpcResult.of(outcome, Outcome.Applied::index)) {
            case RpcResult.Failed<Long>(var error) -> of(error);
            case RpcResult.Ok<Long> _ -> EtcdError.NOT_ELECTED;
        };
    }

    /** Some get the code UNKNOWN, since etcd passes on the errors of its embedded client. */
    static EtcdError of(EtcdError error) {
        return switch (error) {
            case LEASE_NOT_FOUND -> EtcdError.NO_LEASE_FOR_LOCK;
            case USER_EMPTY -> EtcdError.NO_USER_FOR_LOCK;
            case PERMISSION_DENIED -> EtcdError.NO_RIGHT_TO_LOCK;
            default -> error;
        };
    }

    static <A> RpcResult<A> translate(RpcResult<A> rpcResult) {
        return rpcResult instanceof RpcResult.Failed<A>(var error) ? RpcResult.failed(of(error)) : rpcResult;
    }
}

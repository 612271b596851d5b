package turtlelab.node.grpc.auth;

import java.util.concurrent.CompletableFuture;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.state.auth.AuthInfo;

/**
 * A unary call that receives the authenticated user. It must ensure authorization, at apply time or
 * through {@link AuthGuard}.
 */
@FunctionalInterface
public interface AuthenticatedCall<Q, A> {
    CompletableFuture<RpcResult<A>> handle(Q request, AuthInfo auth);
}

package turtlelab.node.grpc.auth;

import java.util.concurrent.CompletableFuture;
import turtlelab.node.grpc.Reply;
import turtlelab.node.state.auth.Asker;

/**
 * A unary call that receives the authenticated user. It must ensure authorization, at apply time or through {@link Guard}.
 */
@FunctionalInterface
public interface UsersCall<Q, A> {
    CompletableFuture<Reply<A>> answer(Q request, Asker asker);
}

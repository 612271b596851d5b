package turtlelab.node.grpc.auth;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import turtlelab.api.AuthenticateRequest;
import turtlelab.api.AuthenticateResponse;
import turtlelab.node.auth.JwtTokens;
import turtlelab.node.auth.PasswordHasher;
import turtlelab.node.auth.SimpleTokens;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.ResponseHeaders;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.auth.Accounts;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.AuthUser;

/**
 * The Authenticate call, which issues a token for a password.
 *
 * @param hashing runs the slow password hashing; may reject it when overloaded
 */
record LoginCall(AuthGuard guard, PasswordHasher passwordHasher, Executor hashing)
        implements AuthenticatedCall<AuthenticateRequest, AuthenticateResponse> {
    @Override
    public CompletableFuture<RpcResult<AuthenticateResponse>> handle(AuthenticateRequest request, AuthInfo auth) {
        return guard.afterReadIndex(() -> accounts().enabled()
                ? CompletableFuture.completedFuture(request).thenComposeAsync(this::check, hashing)
                : failed(EtcdError.AUTH_OFF));
    }

    private CompletableFuture<RpcResult<AuthenticateResponse>> check(AuthenticateRequest request) {
        var name = request.getName();
        var hash = accounts().user(name).map(AuthUser::hash);
        if (hash.filter(String::isEmpty).isPresent()) {
            return failed(EtcdError.HAS_NO_PASSWORD);
        }
        boolean matches = matches(request.getPassword(), hash);
        var now = accounts(); // the password may have been changed meanwhile
        if (!matches || !now.user(name).map(AuthUser::hash).equals(hash)) {
            return failed(EtcdError.AUTH_FAILED);
        }
        return switch (guard.tokens().orElse(null)) {
            case null -> failed(EtcdError.AUTH_FAILED);
            case SimpleTokens simple ->
                replicateToken(simple.newSecret(), new AuthInfo(AuthInfo.Method.LOGIN, name, now.revision()));
            case JwtTokens signed ->
                CompletableFuture.completedFuture(signed.issue(name, now.revision())
                        .map(this::response)
                        .map(RpcResult::ok)
                        .orElse(RpcResult.failed(EtcdError.CANNOT_SIGN)));
        };
    }

    private boolean matches(String password, Optional<String> hash) {
        if (hash.isEmpty()) {
            var _ = passwordHasher.hash(password); // so timing does not reveal which users exist
            return false;
        }
        try {
            return passwordHasher.matches(password, hash.get());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private CompletableFuture<RpcResult<AuthenticateResponse>> replicateToken(String secret, AuthInfo user) {
        return guard.replica()
                .execute(new Command.LogIn(SimpleTokens.digest(secret), user))
                .thenApply(outcome -> RpcResult.of(outcome, it -> response(secret + "." + it.index())));
    }

    private AuthenticateResponse response(String token) {
        return AuthenticateResponse.newBuilder()
                .setHeader(new ResponseHeaders(guard.replica()).now())
                .setToken(token)
                .build();
    }

    private Accounts accounts() {
        return guard.replica().state().accounts();
    }

    private static <A> CompletableFuture<RpcResult<A>> failed(EtcdError error) {
        return CompletableFuture.completedFuture(RpcResult.failed(error));
    }
}

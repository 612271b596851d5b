package turtlelab.node.grpc.auth;

import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import turtlelab.node.auth.Passwords;
import turtlelab.node.auth.SignedTokens;
import turtlelab.node.auth.SimpleTokens;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.Headers;
import turtlelab.node.grpc.Reply;
import turtlelab.node.state.Command;
import turtlelab.node.state.auth.Accounts;
import turtlelab.node.state.auth.Asker;
import turtlelab.node.state.auth.User;

/**
 * The Authenticate call, which issues a token for a password.
 * @param hashing runs the slow password hashing; may reject it when overloaded
 */
record LoginCall(Guard guard, Passwords passwords, Executor hashing)
        implements UsersCall<AuthenticateRequest, AuthenticateResponse> {
    @Override
    public CompletableFuture<Reply<AuthenticateResponse>> answer(
            AuthenticateRequest request, Asker asker) {
        return guard.upToDate(
                () ->
                        accounts().enabled()
                                ? CompletableFuture.completedFuture(request)
                                        .thenComposeAsync(this::check, hashing)
                                : failed(EtcdError.AUTH_OFF));
    }

    private CompletableFuture<Reply<AuthenticateResponse>> check(AuthenticateRequest request) {
        var name = request.getName();
        var hash = accounts().user(name).map(User::hash);
        if (hash.filter(String::isEmpty).isPresent()) {
            return failed(EtcdError.HAS_NO_PASSWORD);
        }
        boolean isRight = isRight(request.getPassword(), hash);
        var now = accounts(); // the password may have been changed meanwhile
        if (!isRight || !now.user(name).map(User::hash).equals(hash)) {
            return failed(EtcdError.AUTH_FAILED);
        }
        return switch (guard.tokens().orElse(null)) {
            case null -> failed(EtcdError.AUTH_FAILED);
            case SimpleTokens simple ->
                    announce(simple.draw(), new Asker(Asker.Proof.LOGIN, name, now.revision()));
            case SignedTokens signed ->
                    CompletableFuture.completedFuture(
                            signed.issue(name, now.revision())
                                    .map(this::told)
                                    .map(Reply::ok)
                                    .orElse(Reply.failed(EtcdError.CANNOT_SIGN)));
        };
    }

    private boolean isRight(String password, Optional<String> hash) {
        if (hash.isEmpty()) {
            var _ = passwords.hash(password); // so timing does not reveal which users exist
            return false;
        }
        try {
            return passwords.isRight(password, hash.get());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private CompletableFuture<Reply<AuthenticateResponse>> announce(String letters, Asker holder) {
        return guard.replica()
                .execute(new Command.LogIn(SimpleTokens.digest(letters), holder))
                .thenApply(outcome -> Reply.of(outcome, it -> told(letters + "." + it.index())));
    }

    private AuthenticateResponse told(String token) {
        return AuthenticateResponse.newBuilder()
                .setHeader(new Headers(guard.replica()).now())
                .setToken(token)
                .build();
    }

    private Accounts accounts() {
        return guard.replica().state().accounts();
    }

    private static <A> CompletableFuture<Reply<A>> failed(EtcdError error) {
        return CompletableFuture.completedFuture(Reply.failed(error));
    }
}

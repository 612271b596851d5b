package turtlelab.common.client.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.util.function.Function;
import turtlelab.api.AuthGrpc;
import turtlelab.api.AuthenticateRequest;
import turtlelab.api.WatchGrpc;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.Login;

/** An interceptor that attaches the user's token and renews it when rejected. Thread-safe. */
public final class LoginInterceptor implements ClientInterceptor {
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final Login login;

    public LoginInterceptor(Login login) {
        this.login = login;
    }

    /** Makes a call as the user of these credentials, if they have one. */
    public static <T> T callAs(ClientCredentials credentials, Channel channel, Function<Channel, T> call) {
        var login = credentials.login();
        return login.isPresent() ? new LoginInterceptor(login.get()).call(channel, call) : call.apply(channel);
    }

    /** Logs in; returns the token. */
    public String renew(Channel channel) {
        var request = AuthenticateRequest.newBuilder().setName(login.user()).setPassword(login.password());
        try {
            login.setToken(AuthGrpc.newBlockingStub(channel)
                    .authenticate(request.build())
                    .getToken());
        } catch (StatusRuntimeException e) {
            if (!Login.AUTH_DISABLED.equals(e.getStatus().getDescription())) {
                throw e;
            }
            login.setToken("");
        }
        return login.token();
    }

    /** A call rejected for its token was not applied, so it is retried once. */
    private <T> T call(Channel channel, Function<Channel, T> call) {
        var signed = ClientInterceptors.intercept(channel, this);
        try {
            return call.apply(signed);
        } catch (StatusRuntimeException e) {
            if (!Login.isTokenError(e.getStatus().getDescription())) {
                throw e;
            }
            renew(channel);
            return call.apply(signed);
        }
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        // A watch is rejected in a response, not by a status, so it starts with a fresh token.
        var current = WatchGrpc.SERVICE_NAME.equals(method.getServiceName()) ? renew(next) : login.token();
        var headers = new Metadata();
        if (!current.isEmpty()) {
            headers.put(TOKEN, current);
        }
        return MetadataUtils.newAttachHeadersInterceptor(headers).interceptCall(method, options, next);
    }
}

package turtlelab.etcdctl.client;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.util.Set;
import java.util.function.Function;

/** An interceptor that attaches the user's token and renews it when rejected. Thread-safe. */
public final class LoginInterceptor implements ClientInterceptor {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Set<String> STALE =
            Set.of(
                    "etcdserver: invalid auth token",
                    "etcdserver: user name is empty",
                    "etcdserver: revision of auth store is old");
    private final AuthenticateRequest request;

    /** Empty while authentication is off. */
    private volatile String token = "";

    public LoginInterceptor(String user, String password) {
        this.request = AuthenticateRequest.newBuilder().setName(user).setPassword(password).build();
    }

    /** Logs in; returns the token. */
    public String renew(Channel channel) {
        try {
            token = AuthGrpc.newBlockingStub(channel).authenticate(request).getToken();
        } catch (StatusRuntimeException e) {
            if (!"etcdserver: authentication is not enabled"
                    .equals(e.getStatus().getDescription())) {
                throw e;
            }
            token = "";
        }
        return token;
    }

    /** A call rejected for its token was not applied, so it is retried once. */
    public <T> T call(Channel channel, Function<Channel, T> call) {
        var signed = ClientInterceptors.intercept(channel, this);
        try {
            return call.apply(signed);
        } catch (StatusRuntimeException e) {
            if (!STALE.contains(String.valueOf(e.getStatus().getDescription()))) {
                throw e;
            }
            renew(channel);
            return call.apply(signed);
        }
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        // A watch is rejected in a response, not by a status, so it starts with a fresh token.
        var current = WatchGrpc.SERVICE_NAME.equals(method.getServiceName()) ? renew(next) : token;
        var headers = new Metadata();
        if (!current.isEmpty()) {
            headers.put(TOKEN, current);
        }
        return MetadataUtils.newAttachHeadersInterceptor(headers)
                .interceptCall(method, options, next);
    }
}

package turtlelab.node.grpc.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.tls.AcceptedChannel;

/**
 * An interceptor that adds the certificate's user to a call's metadata, which then holds all
 * credentials.
 */
public final class CredentialsInterceptor implements ServerInterceptor {
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    /**
     * Clients cannot forge it: it is overwritten here, and the gateway forwards no binary metadata.
     */
    private static final Metadata.Key<byte[]> CERT_USER =
            Metadata.Key.of("certified-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final String BEARER = "Bearer ";

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        headers.discardAll(CERT_USER);
        if (call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
                instanceof AcceptedChannel.AuthenticatedAddress caller) {
            headers.put(CERT_USER, caller.user().getBytes(UTF_8));
        }
        return next.startCall(call, headers);
    }

    /** The auth token, or an empty string. */
    static String token(Metadata headers) {
        var token = headers.get(TOKEN);
        var given = token != null ? token : requireNonNullElse(headers.get(AUTHORIZATION), "");
        return given.startsWith(BEARER) ? given.substring(BEARER.length()) : given;
    }

    static AuthInfo byCertificate(Metadata headers) {
        var name = headers.get(CERT_USER);
        return name == null
                ? AuthInfo.ANONYMOUS
                : new AuthInfo(AuthInfo.Method.CERTIFICATE, new String(name, UTF_8), 0);
    }
}

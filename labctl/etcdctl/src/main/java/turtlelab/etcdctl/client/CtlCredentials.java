package turtlelab.etcdctl.client;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.util.Optional;
import turtlelab.common.base.SocketUrl;
import turtlelab.common.tls.Tls;

/**
 * A client's TLS settings and login.
 *
 * @param prefersTls whether an endpoint without a scheme uses TLS
 */
public record CtlCredentials(Tls tls, boolean prefersTls, Optional<LoginInterceptor> login) {
    public static final CtlCredentials OPEN = new CtlCredentials(Tls.NONE, false, Optional.empty());

    /** An endpoint with its scheme. */
    public String url(String endpoint) {
        return endpoint.contains("://") || SocketUrl.parse(endpoint).isPresent()
                ? endpoint
                : (prefersTls ? "https://" : "http://") + endpoint;
    }

    /** Returns the channel credentials for an endpoint. */
    public ChannelCredentials credentials(String endpoint) {
        return Tls.isHttps(url(endpoint))
                        || SocketUrl.parse(endpoint).filter(SocketUrl::secure).isPresent()
                ? TlsChannelCredentials.newBuilder()
                        .keyManager(tls.keyManagers())
                        .trustManager(tls.trustManager())
                        .build()
                : InsecureChannelCredentials.create();
    }
}

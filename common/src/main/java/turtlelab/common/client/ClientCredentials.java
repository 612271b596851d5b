package turtlelab.common.client;

import java.util.Optional;
import turtlelab.common.base.SocketUrl;
import turtlelab.common.tls.Tls;

/**
 * A client's certificates and login.
 *
 * @param peerTls for the peer ports, which may have another CA
 * @param prefersTls whether an endpoint without a scheme uses TLS
 */
public record ClientCredentials(Tls tls, Tls peerTls, boolean prefersTls, Optional<Login> login) {
    public static final ClientCredentials NONE = of(Tls.NONE, Optional.empty());

    /** Uses one certificate for both ports. */
    public static ClientCredentials of(Tls tls, Optional<Login> login) {
        return new ClientCredentials(tls, tls, !tls.equals(Tls.NONE), login);
    }

    /** An endpoint with its scheme. */
    public String url(String endpoint) {
        return endpoint.contains("://") || SocketUrl.parse(endpoint).isPresent()
                ? endpoint
                : (prefersTls ? "https://" : "http://") + endpoint;
    }
}

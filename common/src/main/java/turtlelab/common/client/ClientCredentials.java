package turtlelab.common.client;

import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.common.base.SocketUrl;
import turtlelab.common.tls.Tls;

/**
 * A client's certificates and login.
 *
 * @param peerTls for the peer ports, which may have another CA
 * @param prefersTls whether an endpoint without a scheme uses TLS
 * @param userTls a certificate that names a user, for the membership changes of a client without a login
 */
public record ClientCredentials(
        Tls tls, Tls peerTls, boolean prefersTls, Optional<Login> login, Supplier<Tls> userTls) {

    public static final ClientCredentials NONE = of(Tls.NONE, Optional.empty());

    public ClientCredentials(Tls tls, Tls peerTls, boolean prefersTls, Optional<Login> login) {
        this(tls, peerTls, prefersTls, login, () -> Tls.NONE);
    }

    /** Uses one certificate for both ports. */
    public static ClientCredentials of(Tls tls, Optional<Login> login) {
        return new ClientCredentials(tls, tls, !tls.equals(Tls.NONE), login);
    }

    public ClientCredentials withPeerTls(Tls other, boolean isPreferred) {
        return new ClientCredentials(tls, other, isPreferred, login, userTls);
    }

    /** The same with a user's certificate, which is read only when a request needs it. */
    public ClientCredentials withUser(Supplier<Tls> certificate) {
        return new ClientCredentials(tls, peerTls, prefersTls, login, certificate);
    }

    /** An endpoint with its scheme. */
    public String url(String endpoint) {
        return endpoint.contains("://") || SocketUrl.parse(endpoint).isPresent()
                ? endpoint
                : (prefersTls ? "https://" : "http://") + endpoint;
    }
}

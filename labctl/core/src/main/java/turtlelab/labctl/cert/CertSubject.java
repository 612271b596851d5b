package turtlelab.labctl.cert;

import java.util.List;
import turtlelab.drivers.exec.LabException;

/**
 * The subject of a lab certificate.
 *
 * @param name the base name of its files
 * @param commonName may be empty
 * @param hosts its subject alternative names; none for a client
 */
public record CertSubject(String name, String commonName, List<String> hosts) {
    /** The CN required of peers. It contains a space, so it cannot be a user name. */
    static final String PEER_CN = "lab member";

    static final String CLIENT_PREFIX = "client-";

    /** For gRPC and v2, where a certificate names the user. */
    public static final CertSubject ROOT = user("root");

    /** For the JSON gateway, which refuses common names while authentication is on. */
    public static final CertSubject CLIENT_NO_CN = new CertSubject("nameless", "", List.of());

    /** For labctl's requests to the peer port. */
    public static final CertSubject LABCTL_PEER = new CertSubject("visitor", PEER_CN, List.of());

    public static CertSubject user(String name) {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9_.@-]{0,63}")) {
            throw LabException.invalid("user '%s': use up to 64 letters, digits and _.@-".formatted(name));
        }
        return new CertSubject(CLIENT_PREFIX + name, name, List.of());
    }

    /** Whether the argument is its name, or that of its node or user. */
    public boolean matches(String arg) {
        return List.of(arg, CLIENT_PREFIX + arg, arg + "-server", arg + "-peer").contains(name);
    }
}

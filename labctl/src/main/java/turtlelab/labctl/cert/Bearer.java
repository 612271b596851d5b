package turtlelab.labctl.cert;

import java.util.List;
import turtlelab.drivers.exec.LabFailure;

/**
 * The subject of a lab certificate.
 * @param name the base name of its files
 * @param commonName may be empty
 * @param hosts its subject alternative names; none for a client
 */
public record Bearer(String name, String commonName, List<String> hosts) {
    /**
 * The CN required of peers. It contains a space, so it cannot be a user name.
 */
    static final String MEMBER = "lab member";

    static final String CLIENT = "client-";

    /** For gRPC and v2, where a certificate names the user. */
    public static final Bearer ROOT = user("root");

    /** For the JSON gateway, which refuses common names while authentication is on. */
    public static final Bearer NAMELESS = new Bearer("nameless", "", List.of());

    /**
 * For labctl's requests to the peer port.
 */
    public static final Bearer VISITOR = new Bearer("visitor", MEMBER, List.of());

    public static Bearer user(String name) {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9_.@-]{0,63}")) {
            throw new LabFailure(
                    LabFailure.Kind.CONFIGURATION,
                    "user '%s': use up to 64 letters, digits and _.@-".formatted(name));
        }
        return new Bearer(CLIENT + name, name, List.of());
    }

    /**
 * Whether the argument is its name, or that of its node or user.
 */
    public boolean isMeantBy(String word) {
        return List.of(word, CLIENT + word, word + "-server", word + "-peer").contains(name);
    }
}

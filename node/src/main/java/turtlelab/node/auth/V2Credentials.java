package turtlelab.node.auth;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The credentials that a request presents. */
public sealed interface V2Credentials {
    /** No credentials. */
    record Anonymous() implements V2Credentials {}

    record Basic(String user, String password) implements V2Credentials {}

    /** A user named by the client certificate. */
    record Certified(String user) implements V2Credentials {}

    /** Credentials that cannot be parsed. */
    record Malformed() implements V2Credentials {}

    /**
     * Reads an {@code Authorization} header of the kind {@code Basic}.
     *
     * @param header null when there is none
     */
    static V2Credentials of(@Nullable String header) {
        if (header == null || header.isEmpty()) {
            return new Anonymous();
        }
        if (!header.toLowerCase(Locale.ROOT).startsWith("basic ")) {
            return new Malformed();
        }
        try {
            var decoded = Base64.getDecoder().decode(header.substring("basic ".length()));
            var text = new String(decoded, StandardCharsets.UTF_8);
            int colon = text.indexOf(':');
            return colon < 0 ? new Malformed() : new Basic(text.substring(0, colon), text.substring(colon + 1));
        } catch (IllegalArgumentException _) {
            return new Malformed();
        }
    }
}

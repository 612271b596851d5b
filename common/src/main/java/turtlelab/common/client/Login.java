package turtlelab.common.client;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A user's password and current token, shared by all of its connections. Thread-safe. */
public final class Login {
    /** A member's error for a login while authentication is off. */
    public static final String AUTH_DISABLED = "etcdserver: authentication is not enabled";

    private static final String INVALID_TOKEN = "etcdserver: invalid auth token";
    private static final String OLD_TOKEN = "etcdserver: revision of auth store is old";
    private static final Set<String> TOKEN_ERRORS = Set.of(INVALID_TOKEN, "etcdserver: user name is empty", OLD_TOKEN);

    private final String user;
    private final String password;
    private volatile String token = "";

    public Login(String user, String password) {
        this.user = user;
        this.password = password;
    }

    /** Parses {@code USER:PASSWORD}; empty without a password. */
    public static Optional<Login> parse(String text) {
        var parts = text.split(":", 2);
        return parts.length < 2 ? Optional.empty() : Optional.of(new Login(parts[0], parts[1]));
    }

    /** Whether a request was rejected for its token. It was not applied, so it may be resent. */
    public static boolean isTokenError(@Nullable String error) {
        return error != null && TOKEN_ERRORS.contains(error);
    }

    /** Whether a text has the error for a token that was sent, and is no longer valid. */
    public static boolean isTokenRefusal(String text) {
        return text.contains(INVALID_TOKEN) || text.contains(OLD_TOKEN);
    }

    /** Whether authentication is on, and the request had no credentials that allow it. */
    public static boolean isDenial(String error) {
        return isTokenError(error)
                || Stream.of("authentication failed", "permission denied", "CommonName")
                        .anyMatch(error::contains);
    }

    public String user() {
        return user;
    }

    public String password() {
        return password;
    }

    /** Empty before the first login, and while authentication is off. */
    public String token() {
        return token;
    }

    public void setToken(String token) {
        this.token = token;
    }
}

package turtlelab.node.state.auth;

import java.util.List;
import java.util.stream.Stream;

/**
 * A v3 user.
 *
 * @param hash the password hash; empty for a certificate-only user
 * @param since the auth revision at which the password was set
 * @param roles sorted
 */
public record AuthUser(String hash, long since, List<String> roles) {
    public AuthUser {
        roles = roles.stream().distinct().sorted(Accounts.BY_BYTES).toList();
    }

    public boolean isRoot() {
        return roles.contains(Accounts.ROOT);
    }

    AuthUser with(String role) {
        return new AuthUser(
                hash, since, Stream.concat(roles.stream(), Stream.of(role)).toList());
    }

    AuthUser without(String role) {
        return new AuthUser(
                hash, since, roles.stream().filter(it -> !it.equals(role)).toList());
    }
}

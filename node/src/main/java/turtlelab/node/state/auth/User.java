package turtlelab.node.state.auth;

import java.util.List;
import java.util.stream.Stream;

/**
 * A v3 user.
 * @param hash the password hash; empty for a certificate-only user
 * @param since the auth revision at which the password was set
 * @param roles sorted
 */
public record User(String hash, long since, List<String> roles) {
    public User {
        roles = roles.stream().distinct().sorted(Accounts.BY_BYTES).toList();
    }

    public boolean isRoot() {
        return roles.contains(Accounts.ROOT);
    }

    User with(String role) {
        return new User(hash, since, Stream.concat(roles.stream(), Stream.of(role)).toList());
    }

    User without(String role) {
        return new User(hash, since, roles.stream().filter(it -> !it.equals(role)).toList());
    }
}

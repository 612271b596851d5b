package turtlelab.node.auth;

import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.node.state.v2.auth.V2AuthView;
import turtlelab.node.state.v2.auth.V2Role;
import turtlelab.node.state.v2.auth.V2User;

/**
 * An authorizer for the v2 API, based on this member's view of users and roles. While
 * authentication is disabled, everything is allowed.
 */
public final class V2Authorizer {
    private final Supplier<V2AuthView> accounts;
    private final PasswordHasher passwordHasher;

    public V2Authorizer(Supplier<V2AuthView> accounts, PasswordHasher passwordHasher) {
        this.accounts = accounts;
        this.passwordHasher = passwordHasher;
    }

    /**
     * The access to a key that a request needs.
     *
     * @param key as in the path, after {@code /v2/keys}
     * @param recursive including all keys below it
     */
    public record Access(String key, boolean recursive, boolean write) {}

    /** Whether authentication is enabled. */
    public boolean isEnabled() {
        return accounts.get().enabled();
    }

    /** Whether the caller may do what only root may. */
    public boolean isRoot(V2Credentials caller) throws InterruptedException {
        var known = accounts.get();
        return !known.enabled() || user(known, caller).filter(V2User::isRoot).isPresent();
    }

    /** Whether the caller has this access; an anonymous caller has the guest role. */
    public boolean mayAccess(V2Credentials caller, Access access) throws InterruptedException {
        var known = accounts.get();
        if (!known.enabled()) {
            return true;
        }
        return switch (caller) {
            case V2Credentials.Anonymous() ->
                known.role(V2Role.GUEST)
                        .filter(guest -> guest.hasAccess(access.key(), access.write()))
                        .isPresent();
            case V2Credentials.Malformed() -> false;
            case V2Credentials.Basic _, V2Credentials.Certified _ ->
                user(known, caller).stream()
                        .flatMap(user -> user.effectiveRoles().stream())
                        .flatMap(name -> known.role(name).stream())
                        .anyMatch(role -> covers(role, access));
        };
    }

    private static boolean covers(V2Role role, Access access) {
        return access.recursive()
                ? role.hasRecursiveAccess(access.key(), access.write())
                : role.hasAccess(access.key(), access.write());
    }

    /** Empty if there is no such user, or the password is wrong. */
    private Optional<V2User> user(V2AuthView known, V2Credentials caller) throws InterruptedException {
        if (!(caller instanceof V2Credentials.Basic basic)) {
            return caller instanceof V2Credentials.Certified(var name) ? known.user(name) : Optional.empty();
        }
        var user = known.user(basic.user());
        return user.isPresent()
                        && passwordHasher.matches(basic.password(), user.get().hash())
                ? user
                : Optional.empty();
    }
}

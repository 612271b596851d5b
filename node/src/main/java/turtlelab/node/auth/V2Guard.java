package turtlelab.node.auth;

import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.node.state.v2.auth.V2AuthView;
import turtlelab.node.state.v2.auth.V2Role;
import turtlelab.node.state.v2.auth.V2User;

/**
 * An authorizer for the v2 API, based on this member's view of users and roles. While authentication is disabled, everything is allowed.
 */
public final class V2Guard {
    private final Supplier<V2AuthView> accounts;
    private final Passwords passwords;

    public V2Guard(Supplier<V2AuthView> accounts, Passwords passwords) {
        this.accounts = accounts;
        this.passwords = passwords;
    }

    /**
 * The access to a key that a request needs.
 * @param key as in the path, after {@code /v2/keys}
 * @param recursive including all keys below it
 */
    public record Reach(String key, boolean recursive, boolean write) {}

    /**
 * Whether authentication is enabled.
 */
    public boolean isOn() {
        return accounts.get().enabled();
    }

    /** Whether the caller may do what only root may. */
    public boolean isRoot(Caller caller) throws InterruptedException {
        var known = accounts.get();
        return !known.enabled() || user(known, caller).filter(V2User::isRoot).isPresent();
    }

    /**
 * Whether the caller has this access; an anonymous caller has the guest role.
 */
    public boolean mayReach(Caller caller, Reach reach) throws InterruptedException {
        var known = accounts.get();
        if (!known.enabled()) {
            return true;
        }
        return switch (caller) {
            case Caller.Nobody() ->
                    known.role(V2Role.GUEST)
                            .filter(guest -> guest.mayReach(reach.key(), reach.write()))
                            .isPresent();
            case Caller.Garbled() -> false;
            case Caller.Named _, Caller.Certified _ ->
                    user(known, caller).stream()
                            .flatMap(user -> user.effectiveRoles().stream())
                            .flatMap(name -> known.role(name).stream())
                            .anyMatch(role -> covers(role, reach));
        };
    }

    private static boolean covers(V2Role role, Reach reach) {
        return reach.recursive()
                ? role.mayReachBelow(reach.key(), reach.write())
                : role.mayReach(reach.key(), reach.write());
    }

    /**
 * Empty if there is no such user, or the password is wrong.
 */
    private Optional<V2User> user(V2AuthView known, Caller caller) throws InterruptedException {
        if (!(caller instanceof Caller.Named named)) {
            return caller instanceof Caller.Certified(var name)
                    ? known.user(name)
                    : Optional.empty();
        }
        var user = known.user(named.user());
        return user.isPresent() && passwords.isRight(named.password(), user.get().hash())
                ? user
                : Optional.empty();
    }
}

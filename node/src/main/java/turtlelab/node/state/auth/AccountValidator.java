package turtlelab.node.state.auth;

import static turtlelab.node.state.auth.Accounts.ROOT;

import java.util.Optional;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.mvcc.KeyRange;

/** A validator of account changes, with etcd's checks in etcd's order. */
record AccountValidator(Accounts accounts) {
    Optional<Rejection> rejection(AccountChange change) {
        return switch (change) {
            case AccountChange.Enable() ->
                unless(isUser(ROOT), Rejection.NO_ROOT_USER)
                        .or(() -> unless(hasRole(ROOT, ROOT), Rejection.NO_ROOT_ROLE));
            case AccountChange.Disable() -> Optional.empty();
            case AccountChange.AddUser(var user, var _) ->
                unless(!user.isEmpty(), Rejection.USER_EMPTY).or(() -> unless(!isUser(user), Rejection.USER_EXISTS));
            case AccountChange.DeleteUser(var user) ->
                locksOut(user.equals(ROOT)).or(() -> noUser(user));
            case AccountChange.SetPassword(var user, var _) -> noUser(user);
            case AccountChange.GrantRole(var user, var role) ->
                noUser(user).or(() -> role.equals(ROOT) ? Optional.empty() : noRole(role));
            case AccountChange.RevokeRole(var user, var role) ->
                locksOut(user.equals(ROOT) && role.equals(ROOT))
                        .or(() -> noUser(user))
                        .or(() -> unless(hasRole(user, role), Rejection.ROLE_NOT_GRANTED));
            case AccountChange.AddRole(var role) ->
                unless(!role.isEmpty(), Rejection.ROLE_EMPTY)
                        .or(() -> unless(accounts.role(role).isEmpty(), Rejection.ROLE_EXISTS));
            case AccountChange.DeleteRole(var role) ->
                locksOut(role.equals(ROOT)).or(() -> noRole(role));
            case AccountChange.GrantPermission(var role, Permission(var range, var _, var _)) ->
                unless(!range.key().isEmpty() && !range.isEmpty(), Rejection.INVALID_AUTH_CHANGE)
                        .or(() -> noRole(role));
            case AccountChange.RevokePermission(var role, var range) ->
                noRole(role).or(() -> unless(hasPermission(role, range), Rejection.NOT_PERMITTED));
        };
    }

    private boolean isUser(String name) {
        return accounts.user(name).isPresent();
    }

    private boolean hasRole(String user, String role) {
        return accounts.user(user).filter(it -> it.roles().contains(role)).isPresent();
    }

    private boolean hasPermission(String role, KeyRange range) {
        return accounts.role(role).orElseThrow().stream()
                .anyMatch(it -> it.range().equals(range));
    }

    private Optional<Rejection> locksOut(boolean touchesRoot) {
        return unless(!(touchesRoot && accounts.enabled()), Rejection.INVALID_AUTH_CHANGE);
    }

    private Optional<Rejection> noUser(String name) {
        return unless(isUser(name), Rejection.USER_NOT_FOUND);
    }

    private Optional<Rejection> noRole(String name) {
        return unless(accounts.role(name).isPresent(), Rejection.ROLE_NOT_FOUND);
    }

    private static Optional<Rejection> unless(boolean holds, Rejection otherwise) {
        return holds ? Optional.empty() : Optional.of(otherwise);
    }
}

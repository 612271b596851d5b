package turtlelab.node.state.auth;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.lease.Lease;
import turtlelab.node.state.lease.LeaseView;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.Operation;

/** The single RBAC check for log entries, reads, watches and all other calls. */
public record Authorizer(Accounts accounts, LeaseView leases) {
    /** Empty if the request is allowed. */
    public Optional<Rejection> rejection(AuthInfo authInfo, RequiredPermission required) {
        if (!accounts.enabled() || required == RequiredPermission.Level.ANYBODY) {
            return Optional.empty();
        }
        return switch (authInfo.method()) {
            case NODE -> Optional.empty();
            case NONE -> isEmpty(required) ? Optional.empty() : Optional.of(Rejection.USER_EMPTY);
            case BAD_TOKEN -> Optional.of(Rejection.INVALID_TOKEN);
            case CERTIFICATE -> ofUser(authInfo.name(), required);
            case LOGIN -> ofLogin(authInfo, required);
            case JWT ->
                required instanceof RequiredPermission.Keys && authInfo.revision() < accounts.revision()
                        ? Optional.of(Rejection.OLD_AUTH_REVISION)
                        : ofLogin(authInfo, required);
        };
    }

    private static boolean isEmpty(RequiredPermission required) {
        return required.equals(RequiredPermission.reading(List.of()));
    }

    private Optional<Rejection> ofLogin(AuthInfo authInfo, RequiredPermission required) {
        return accounts.isLoginValid(authInfo.name(), authInfo.revision())
                ? ofUser(authInfo.name(), required)
                : Optional.of(Rejection.INVALID_TOKEN);
    }

    private Optional<Rejection> ofUser(String name, RequiredPermission required) {
        var user = accounts.user(name);
        if (user.isEmpty() && required == RequiredPermission.Level.ROOT) {
            return Optional.of(Rejection.USER_NOT_FOUND);
        }
        return user.isPresent() && (user.get().isRoot() || meets(name, user.get(), required))
                ? Optional.empty()
                : Optional.of(Rejection.PERMISSION_DENIED);
    }

    private boolean meets(String name, AuthUser user, RequiredPermission required) {
        var scope = accounts.scope(name, user);
        return switch (required) {
            case RequiredPermission.Keys(var operation) -> allows(scope, operation);
            case RequiredPermission.Level level -> level != RequiredPermission.Level.ROOT;
            case RequiredPermission.OfLease(var id) -> covers(scope.writes(), leases.find(id));
            case RequiredPermission.AllLeases() ->
                leases.grantedFrom(0).stream().allMatch(it -> covers(scope.reads(), it));
            case RequiredPermission.BeUser(var wanted) -> wanted.equals(name);
            case RequiredPermission.HaveRole(var wanted) -> user.roles().contains(wanted);
        };
    }

    private boolean allows(Accounts.Scope scope, Operation operation) {
        return switch (operation) {
            case Operation.Range(var range, var _) -> scope.reads().covers(range);
            case Operation.Delete(var range, var prevKv) -> mayWrite(scope, range, prevKv);
            case Operation.Put put ->
                mayWrite(scope, KeyRange.single(put.key()), put.prevKv())
                        && covers(scope.writes(), leases.find(put.lease()));
            case Operation.Txn(var compares, var success, var failure) ->
                compares.stream().allMatch(it -> scope.reads().covers(it.range()))
                        && allows(scope, success)
                        && allows(scope, failure);
        };
    }

    private boolean allows(Accounts.Scope scope, List<Operation> branch) {
        for (var operation : branch) {
            if (!allows(scope, operation)) {
                return false;
            }
        }
        return true;
    }

    private static boolean mayWrite(Accounts.Scope scope, KeyRange range, boolean prevKv) {
        return scope.writes().covers(range) && (!prevKv || scope.reads().covers(range));
    }

    private static boolean covers(KeyRangeSet ranges, @Nullable Lease lease) {
        return lease == null || lease.keys().stream().map(KeyRange::single).allMatch(ranges::covers);
    }
}

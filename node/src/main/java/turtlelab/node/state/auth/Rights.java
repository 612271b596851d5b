package turtlelab.node.state.auth;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.kv.KeyRange;
import turtlelab.node.state.kv.Operation;
import turtlelab.node.state.lease.Lease;
import turtlelab.node.state.lease.LeaseView;

/**
 * The single RBAC check for log entries, reads, watches and all other calls.
 */
public record Rights(Accounts accounts, LeaseView leases) {
    /**
 * Empty if the request is allowed.
 */
    public Optional<Rejection> refusal(Asker asker, Demand demand) {
        if (!accounts.enabled() || demand == Demand.Rank.ANYBODY) {
            return Optional.empty();
        }
        return switch (asker.proof()) {
            case NODE -> Optional.empty();
            case NONE -> isEmpty(demand) ? Optional.empty() : Optional.of(Rejection.USER_EMPTY);
            case BAD_TOKEN -> Optional.of(Rejection.INVALID_TOKEN);
            case CERTIFICATE -> ofUser(asker.name(), demand);
            case LOGIN -> ofLogin(asker, demand);
            case JWT ->
                    demand instanceof Demand.Keys && asker.revision() < accounts.revision()
                            ? Optional.of(Rejection.OLD_AUTH_REVISION)
                            : ofLogin(asker, demand);
        };
    }

    private static boolean isEmpty(Demand demand) {
        return demand.equals(Demand.reading(List.of()));
    }

    private Optional<Rejection> ofLogin(Asker asker, Demand demand) {
        return accounts.honours(asker.name(), asker.revision())
                ? ofUser(asker.name(), demand)
                : Optional.of(Rejection.INVALID_TOKEN);
    }

    private Optional<Rejection> ofUser(String name, Demand demand) {
        var user = accounts.user(name);
        if (user.isEmpty() && demand == Demand.Rank.ROOT) {
            return Optional.of(Rejection.USER_NOT_FOUND);
        }
        return user.isPresent() && (user.get().isRoot() || meets(name, user.get(), demand))
                ? Optional.empty()
                : Optional.of(Rejection.PERMISSION_DENIED);
    }

    private boolean meets(String name, User user, Demand demand) {
        var scope = accounts.scope(name, user);
        return switch (demand) {
            case Demand.Keys(var operation) -> allows(scope, operation);
            case Demand.Rank rank -> rank != Demand.Rank.ROOT;
            case Demand.OfLease(var id) -> covers(scope.writes(), leases.find(id));
            case Demand.AllLeases() ->
                    leases.grantedFrom(0).stream().allMatch(it -> covers(scope.reads(), it));
            case Demand.BeUser(var wanted) -> wanted.equals(name);
            case Demand.HaveRole(var wanted) -> user.roles().contains(wanted);
        };
    }

    private boolean allows(Accounts.Scope scope, Operation operation) {
        return switch (operation) {
            case Operation.Range(var range, _) -> scope.reads().covers(range);
            case Operation.Delete(var range, var tells) -> changes(scope, range, tells);
            case Operation.Put put ->
                    changes(scope, KeyRange.single(put.key()), put.prevKv())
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

    private static boolean changes(Accounts.Scope scope, KeyRange range, boolean tellsWhatWas) {
        return scope.writes().covers(range) && (!tellsWhatWas || scope.reads().covers(range));
    }

    private static boolean covers(Reach reach, @Nullable Lease lease) {
        return lease == null || lease.keys().stream().map(KeyRange::single).allMatch(reach::covers);
    }
}

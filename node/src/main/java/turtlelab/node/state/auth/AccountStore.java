package turtlelab.node.state.auth;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.kv.KeyRange;
import turtlelab.node.storage.Table;

/**
 * A store of users and roles, in a table keyed by a type letter and a name. Apply thread.
 */
public final class AccountStore {
    static final char HEAD = 'h';
    static final char USER = 'u';
    static final char ROLE = 'r';
    private final Table table;
    private final Map<String, User> users = new HashMap<>();
    private final Map<String, List<Permission>> roles = new HashMap<>();
    private Accounts.Head head = Accounts.Head.FIRST;
    private long checksum;
    private volatile Accounts now;

    /**
 * Loads the accounts from the table.
 */
    public AccountStore(Table table) {
        this.table = table;
        for (var entries = table.from(Bytes.EMPTY); entries.next(); ) {
            learn(entries.key(), entries.value());
        }
        this.now = new Accounts(head, users, roles);
    }

    /** Any thread. May be a batch ahead of the published keys, never behind them. */
    public Accounts now() {
        return now;
    }

    /** Equal on members with equal accounts; 0 where there never were any. */
    public long checksum() {
        return checksum;
    }

    /**
 * Returns the rejection, or empty on success.
 */
    public Optional<Rejection> apply(AccountChange change) {
        var refusal = new AccountRules(now).refusal(change);
        if (refusal.isEmpty()) {
            make(change);
            put(HEAD, "", AccountRecords.of(headAfter(change)));
            now = new Accounts(head, users, roles);
        }
        return refusal;
    }

    private Accounts.Head headAfter(AccountChange change) {
        long next = head.revision() + 1;
        return switch (change) {
            case AccountChange.Enable() ->
                    new Accounts.Head(true, head.revision(), head.disabledAt());
            case AccountChange.Disable() ->
                    head.enabled() ? new Accounts.Head(false, next, next) : head;
            case AccountChange.GrantRole(var name, var role)
                    when user(name).roles().contains(role) ->
                    head;
            default -> new Accounts.Head(head.enabled(), next, head.disabledAt());
        };
    }

    private void make(AccountChange change) {
        long next = head.revision() + 1;
        switch (change) {
            case AccountChange.Enable _, AccountChange.Disable _ -> {}
            case AccountChange.AddUser(var name, var hash) ->
                    put(name, new User(hash, next, List.of()));
            case AccountChange.SetPassword(var name, var hash) ->
                    put(
                            name,
                            new User(
                                    user(name).hash().isEmpty() ? "" : hash,
                                    next,
                                    user(name).roles()));
            case AccountChange.DeleteUser(var name) -> {
                users.remove(name);
                remove(Bytes.utf8(USER + name));
            }
            case AccountChange.GrantRole(var name, var role) -> put(name, user(name).with(role));
            case AccountChange.RevokeRole(var name, var role) ->
                    put(name, user(name).without(role));
            case AccountChange.AddRole(var role) -> put(role, Stream.empty());
            case AccountChange.DeleteRole(var role) -> {
                roles.remove(role);
                remove(Bytes.utf8(ROLE + role));
                now.userNames().stream()
                        .filter(it -> user(it).roles().contains(role))
                        .forEach(it -> put(it, user(it).without(role)));
            }
            case AccountChange.Permit(var role, var given) ->
                    put(role, Stream.concat(without(role, given.range()), Stream.of(given)));
            case AccountChange.Forbid(var role, var range) -> put(role, without(role, range));
        }
    }

    /**
 * The user before the current change.
 */
    private User user(String name) {
        return now.user(name).orElseThrow();
    }

    private Stream<Permission> without(String role, KeyRange range) {
        return now.role(role).orElseThrow().stream().filter(it -> !it.range().equals(range));
    }

    private void put(String name, User user) {
        put(USER, name, AccountRecords.of(user));
    }

    private void put(String role, Stream<Permission> permissions) {
        put(
                ROLE,
                role,
                AccountRecords.of(
                        permissions.sorted(Comparator.comparing(it -> it.range().key())).toList()));
    }

    /**
 * Updates memory through the startup code path, so that it cannot diverge from the table.
 */
    private void put(char kind, String name, Bytes value) {
        var key = Bytes.utf8(kind + name);
        remove(key);
        table.put(key, value);
        learn(key, value);
    }

    private void learn(Bytes key, Bytes value) {
        var name = key.utf8().substring(1);
        switch (key.at(0)) {
            case USER -> users.put(name, AccountRecords.user(value.asByteBuffer()));
            case ROLE -> roles.put(name, AccountRecords.role(value.asByteBuffer()));
            default -> head = AccountRecords.head(value.asByteBuffer());
        }
        checksum += sum(key, value);
    }

    private void remove(Bytes key) {
        var value = table.get(key);
        if (value != null) {
            checksum -= sum(key, value);
            table.remove(key);
        }
    }

    private static long sum(Bytes key, Bytes value) {
        var sum = new CRC32C();
        sum.update(key.raw());
        sum.update(value.raw());
        return sum.getValue();
    }
}

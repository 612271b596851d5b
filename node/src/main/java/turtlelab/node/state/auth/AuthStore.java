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
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.storage.StorageTable;

/** A store of users and roles, in a table keyed by a type letter and a name. Apply thread. */
public final class AuthStore {
    static final char HEADER = 'h';
    static final char USER = 'u';
    static final char ROLE = 'r';
    private final StorageTable table;
    private final Map<String, AuthUser> users = new HashMap<>();
    private final Map<String, List<Permission>> roles = new HashMap<>();
    private Accounts.Header header = Accounts.Header.FIRST;
    private long checksum;
    private volatile Accounts current;

    /** Loads the accounts from the table. */
    public AuthStore(StorageTable table) {
        this.table = table;
        for (var entries = table.from(Bytes.EMPTY); entries.next(); ) {
            load(entries.key(), entries.value());
        }
        this.current = new Accounts(header, users, roles);
    }

    /** Any thread. May be a batch ahead of the published keys, never behind them. */
    public Accounts current() {
        return current;
    }

    /** Equal on members with equal accounts; 0 where there never were any. */
    public long checksum() {
        return checksum;
    }

    /** Returns the rejection, or empty on success. */
    public Optional<Rejection> apply(AccountChange change) {
        var rejection = new AccountValidator(current).rejection(change);
        if (rejection.isEmpty()) {
            execute(change);
            put(HEADER, "", AccountRecords.of(headerAfter(change)));
            current = new Accounts(header, users, roles);
        }
        return rejection;
    }

    private Accounts.Header headerAfter(AccountChange change) {
        long next = header.revision() + 1;
        return switch (change) {
            case AccountChange.Enable() -> new Accounts.Header(true, header.revision(), header.disabledAt());
            case AccountChange.Disable() -> header.enabled() ? new Accounts.Header(false, next, next) : header;
            case AccountChange.GrantRole(var name, var role)
            when user(name).roles().contains(role) -> header;
            default -> new Accounts.Header(header.enabled(), next, header.disabledAt());
        };
    }

    private void execute(AccountChange change) {
        long next = header.revision() + 1;
        switch (change) {
            case AccountChange.Enable _, AccountChange.Disable _ -> {}
            case AccountChange.AddUser(var name, var hash) -> put(name, new AuthUser(hash, next, List.of()));
            case AccountChange.SetPassword(var name, var hash) ->
                put(
                        name,
                        new AuthUser(
                                user(name).hash().isEmpty() ? "" : hash,
                                next,
                                user(name).roles()));
            case AccountChange.DeleteUser(var name) -> {
                users.remove(name);
                remove(Bytes.utf8(USER + name));
            }
            case AccountChange.GrantRole(var name, var role) ->
                put(name, user(name).with(role));
            case AccountChange.RevokeRole(var name, var role) ->
                put(name, user(name).without(role));
            case AccountChange.AddRole(var role) -> put(role, Stream.empty());
            case AccountChange.DeleteRole(var role) -> {
                roles.remove(role);
                remove(Bytes.utf8(ROLE + role));
                current.userNames().stream()
                        .filter(it -> user(it).roles().contains(role))
                        .forEach(it -> put(it, user(it).without(role)));
            }
            case AccountChange.GrantPermission(var role, var given) ->
                put(role, Stream.concat(without(role, given.range()), Stream.of(given)));
            case AccountChange.RevokePermission(var role, var range) -> put(role, without(role, range));
        }
    }

    /** The user before the current change. */
    private AuthUser user(String name) {
        return current.user(name).orElseThrow();
    }

    private Stream<Permission> without(String role, KeyRange range) {
        return current.role(role).orElseThrow().stream()
                .filter(it -> !it.range().equals(range));
    }

    private void put(String name, AuthUser user) {
        put(USER, name, AccountRecords.of(user));
    }

    private void put(String role, Stream<Permission> permissions) {
        put(
                ROLE,
                role,
                AccountRecords.of(permissions
                        .sorted(Comparator.comparing(it -> it.range().key()))
                        .toList()));
    }

    /** Updates memory through the startup code path, so that it cannot diverge from the table. */
    private void put(char kind, String name, Bytes value) {
        var key = Bytes.utf8(kind + name);
        remove(key);
        table.put(key, value);
        load(key, value);
    }

    private void load(Bytes key, Bytes value) {
        var name = key.utf8().substring(1);
        switch (key.at(0)) {
            case USER -> users.put(name, AccountRecords.user(value.asByteBuffer()));
            case ROLE -> roles.put(name, AccountRecords.role(value.asByteBuffer()));
            default -> header = AccountRecords.header(value.asByteBuffer());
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

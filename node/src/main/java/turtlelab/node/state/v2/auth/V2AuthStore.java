package turtlelab.node.state.v2.auth;

import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.v2.V2Path;
import turtlelab.node.state.v2.V2Store;
import turtlelab.node.state.v2.auth.V2AuthResult.Reason;

/**
 * A store of v2 users and roles that enforces etcd's rules. Deterministic; apply thread only,
 * except for {@link #view}. Changes are written through immediately.
 */
public final class V2AuthStore {
    /** The indexes that etcd uses to create its auth directories before the first change. */
    private static final int SETUP_INDEXES = 4;

    private static final Bytes ENABLED = Bytes.utf8("enabled");
    private static final Bytes PREPARED = Bytes.utf8("prepared");

    private final V2Store store;
    private final TreeMap<String, V2User> users = new TreeMap<>(V2Path.ORDER);
    private final TreeMap<String, V2Role> roles = new TreeMap<>(V2Path.ORDER);
    private boolean enabled;
    private boolean prepared;
    private int steps;
    private V2AuthView view;
    private long heapBytes;

    /** Loads the accounts from a store. */
    public V2AuthStore(V2Store store) {
        this.store = store;
        store.forEach((key, value) -> {
            if (key.equals(ENABLED)) {
                enabled = !value.isEmpty();
            } else if (key.equals(PREPARED)) {
                prepared = true;
            } else {
                switch (V2AccountCodec.decode(value)) {
                    case V2AccountCodec.Account.User(var user) -> users.put(user.name(), user);
                    case V2AccountCodec.Account.Role(var role) -> roles.put(role.name(), role);
                }
            }
        });
        this.view = snapshot();
    }

    /**
     * The outcome of a command.
     *
     * @param steps how far etcd's index rises, since etcd keeps accounts in its v2 tree
     */
    public record Applied(V2AuthResult result, int steps) {}

    /** Applies or rejects a change. */
    public Applied apply(V2AuthCommand command) {
        steps = 0;
        var result = switch (command) {
            case V2AuthCommand.CreateUser(var name, var hash, var given) -> createUser(name, hash, given);
            case V2AuthCommand.PutUser(var name, var hash) ->
                users.containsKey(name) ? changeUser(name, hash, List.of(), List.of()) : createUser(name, hash, null);
            case V2AuthCommand.ChangeUser(var name, var hash, var grant, var revoke) ->
                changeUser(name, hash, grant, revoke);
            case V2AuthCommand.DeleteUser(var name) -> deleteUser(name);
            case V2AuthCommand.CreateRole(var role) -> createRole(role);
            case V2AuthCommand.ChangeRole(var name, var grant, var revoke) -> changeRole(name, grant, revoke);
            case V2AuthCommand.DeleteRole(var name) -> deleteRole(name);
            case V2AuthCommand.Enable() -> enable();
            case V2AuthCommand.Disable() -> disable();
        };
        view = snapshot();
        return new Applied(result, steps);
    }

    /** Users and roles as they are now. */
    public V2AuthView view() {
        return view;
    }

    /** The estimated heap use. */
    public long heapBytes() {
        return heapBytes;
    }

    private V2AuthResult createUser(String name, @Nullable String hash, @Nullable List<String> given) {
        if (hash == null) {
            return refused(Reason.INVALID, "Cannot create user " + name + " with an empty password");
        }
        prepare();
        if (users.containsKey(name)) {
            return refused(Reason.CONFLICT, "User " + name + " already exists.");
        }
        var user = new V2User(name, hash, given);
        return put(name.equals(V2User.ROOT) ? user.withRoles(user.effectiveRoles()) : user, true);
    }

    private V2AuthResult changeUser(String name, @Nullable String hash, List<String> grant, List<String> revoke) {
        var old = users.get(name);
        if (old == null) {
            return refused(Reason.MISSING, "User " + name + " does not exist.");
        }
        var held = new TreeSet<>(V2Path.ORDER);
        held.addAll(old.effectiveRoles());
        for (var role : grant) {
            if (!held.add(role)) {
                return refused(Reason.CONFLICT, "Granting duplicate role " + role + " for user " + name);
            }
        }
        for (var role : revoke) {
            if (!held.remove(role)) {
                return refused(Reason.CONFLICT, "Revoking ungranted role " + role + " for user " + name);
            }
        }
        var changed = new V2User(name, hash == null ? old.hash() : hash, List.copyOf(held));
        if (changed.equals(old)) {
            return refused(Reason.INVALID, "User not updated. Use grant/revoke/password to update the user.");
        }
        prepare();
        return put(changed, false);
    }

    private V2AuthResult put(V2User user, boolean created) {
        users.put(user.name(), user);
        store.put(userKey(user.name()), V2AccountCodec.encode(user));
        steps++;
        return new V2AuthResult.OfUser(user, created);
    }

    private V2AuthResult deleteUser(String name) {
        if (enabled && name.equals(V2User.ROOT)) {
            return refused(Reason.FORBIDDEN, "Cannot delete root user while auth is enabled.");
        }
        prepare();
        if (users.remove(name) == null) {
            return refused(Reason.MISSING, "User " + name + " does not exist");
        }
        store.remove(userKey(name));
        steps++;
        return new V2AuthResult.Done();
    }

    private V2AuthResult createRole(V2Role role) {
        if (role.name().equals(V2Role.ROOT)) {
            return rootIsImmutable();
        }
        prepare();
        if (roles.containsKey(role.name())) {
            return refused(Reason.CONFLICT, "Role " + role.name() + " already exists.");
        }
        return put(role, true);
    }

    private V2AuthResult changeRole(String name, @Nullable V2Permissions grant, @Nullable V2Permissions revoke) {
        if (name.equals(V2Role.ROOT)) {
            return rootIsImmutable();
        }
        var old = roles.get(name);
        if (old == null) {
            return refused(Reason.MISSING, "Role " + name + " does not exist.");
        }
        var permissions = old.permissions();
        if (grant != null) {
            var duplicate = permissions.duplicate(grant);
            if (!duplicate.isEmpty()) {
                return refused(Reason.CONFLICT, "Granting duplicate " + duplicate);
            }
            permissions = permissions.and(grant);
        }
        var changed = new V2Role(name, revoke == null ? permissions : permissions.without(revoke));
        if (changed.equals(old)) {
            return refused(Reason.INVALID, "Role not updated. Use grant/revoke to update the role.");
        }
        prepare();
        return put(changed, false);
    }

    private V2AuthResult put(V2Role role, boolean created) {
        roles.put(role.name(), role);
        store.put(roleKey(role.name()), V2AccountCodec.encode(role));
        steps++;
        return new V2AuthResult.OfRole(role, created);
    }

    private V2AuthResult deleteRole(String name) {
        if (name.equals(V2Role.ROOT)) {
            return rootIsImmutable();
        }
        prepare();
        if (roles.remove(name) == null) {
            return refused(Reason.MISSING, "Role " + name + " doesn't exist.");
        }
        store.remove(roleKey(name));
        steps++;
        return new V2AuthResult.Done();
    }

    private V2AuthResult enable() {
        if (enabled) {
            return refused(Reason.CONFLICT, "already enabled");
        }
        if (!users.containsKey(V2User.ROOT)) {
            return refused(Reason.CONFLICT, "No root user available, please create one");
        }
        if (!roles.containsKey(V2Role.GUEST)) {
            var _ = put(V2Role.DEFAULT_GUEST, true);
        }
        return setEnabled(true);
    }

    private V2AuthResult disable() {
        return enabled ? setEnabled(false) : refused(Reason.CONFLICT, "already disabled");
    }

    private V2AuthResult setEnabled(boolean on) {
        enabled = on;
        store.put(ENABLED, on ? Bytes.utf8("true") : Bytes.EMPTY);
        steps++;
        return new V2AuthResult.Done();
    }

    private void prepare() {
        if (!prepared) {
            prepared = true;
            store.put(PREPARED, Bytes.EMPTY);
            steps += SETUP_INDEXES;
        }
    }

    private V2AuthView snapshot() {
        heapBytes = users.values().stream().mapToLong(V2AccountMemory::of).sum()
                + roles.values().stream().mapToLong(V2AccountMemory::of).sum();
        return new V2AuthView(
                enabled,
                Collections.unmodifiableSortedMap(new TreeMap<>(users)),
                Collections.unmodifiableSortedMap(new TreeMap<>(roles)));
    }

    private static V2AuthResult rootIsImmutable() {
        return refused(Reason.FORBIDDEN, "Cannot modify role root: is root role.");
    }

    private static V2AuthResult refused(Reason reason, String text) {
        return new V2AuthResult.Refused(reason, "auth: " + text);
    }

    private static Bytes userKey(String name) {
        return Bytes.utf8("user/" + name);
    }

    private static Bytes roleKey(String name) {
        return Bytes.utf8("role/" + name);
    }
}

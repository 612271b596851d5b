package turtlelab.node.state.auth;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import turtlelab.node.base.Bytes;

/** An immutable snapshot of all users and roles. */
public final class Accounts {
    /** The name of the required user, and of the implicit role that allows everything. */
    public static final String ROOT = "root";

    static final Comparator<String> BY_BYTES = Comparator.comparing(Bytes::utf8);
    private final Header header;
    private final Map<String, AuthUser> users;
    private final Map<String, List<Permission>> roles;
    private final Map<String, Scope> scopes = new ConcurrentHashMap<>();

    /**
     * The global auth settings.
     *
     * @param disabledAt the revision at which auth was last disabled, which invalidated all tokens
     */
    record Header(boolean enabled, long revision, long disabledAt) {
        static final Header FIRST = new Header(false, 1, 0);
    }

    /** The combined permissions of a user's roles. */
    record Scope(KeyRangeSet reads, KeyRangeSet writes) {}

    Accounts(Header header, Map<String, AuthUser> users, Map<String, List<Permission>> roles) {
        this.header = header;
        this.users = Map.copyOf(users);
        this.roles = Map.copyOf(roles);
    }

    public boolean enabled() {
        return header.enabled();
    }

    /**
     * Whether a request's user may matter: once a user exists, an unapplied entry may have enabled
     * auth.
     */
    public boolean areInUse() {
        return !users.isEmpty();
    }

    /** Grows with every change of a user or a role. */
    public long revision() {
        return header.revision();
    }

    /** The revision at which auth was last disabled, which invalidated all tokens. */
    public long disabledAt() {
        return header.disabledAt();
    }

    public Optional<AuthUser> user(String name) {
        return Optional.ofNullable(users.get(name));
    }

    /** The role's permissions, sorted by start key. */
    public Optional<List<Permission>> role(String name) {
        return Optional.ofNullable(roles.get(name));
    }

    public List<String> userNames() {
        return users.keySet().stream().sorted(BY_BYTES).toList();
    }

    public List<String> roleNames() {
        return roles.keySet().stream().sorted(BY_BYTES).toList();
    }

    /** Whether a token issued at that auth revision is still valid. */
    boolean isLoginValid(String name, long revision) {
        var user = users.get(name);
        return user != null && revision >= Math.max(user.since(), header.disabledAt());
    }

    Scope scope(String name, AuthUser user) {
        return scopes.computeIfAbsent(
                name,
                _ -> new Scope(ranges(user, Permission::reads), ranges(user, Permission::writes)));
    }

    private KeyRangeSet ranges(AuthUser user, Predicate<Permission> kind) {
        return new KeyRangeSet(
                user.roles().stream()
                        .flatMap(it -> roles.getOrDefault(it, List.of()).stream())
                        .filter(kind)
                        .map(Permission::range)
                        .toList());
    }
}

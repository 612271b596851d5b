package turtlelab.node.state.auth;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.HeapShares;

/** An immutable snapshot of all users and roles. */
public final class Accounts {
    /** The name of the required user, and of the implicit role that allows everything. */
    public static final String ROOT = "root";

    static final Comparator<String> BY_BYTES = Comparator.comparing(Bytes::utf8);
    private static final int ACCOUNT_BYTES = 256;
    private static final int ITEM_BYTES = 128;

    /** Many users may share a large role, and each has a scope of its own. */
    private static final long MAX_CACHED_RANGES = HeapShares.ACCOUNTS / ITEM_BYTES;

    private final Header header;
    private final Map<String, AuthUser> users;
    private final Map<String, List<Permission>> roles;
    private final Map<String, Scope> scopes = new ConcurrentHashMap<>();
    private long cachedRanges;
    private final long heapBytes;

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
        this.heapBytes = users.entrySet().stream()
                        .mapToLong(it -> bytesOf(it.getKey(), it.getValue()))
                        .sum()
                + roles.entrySet().stream()
                        .mapToLong(it -> bytesOf(it.getKey(), it.getValue()))
                        .sum();
    }

    /** The estimated heap use. */
    public long heapBytes() {
        return heapBytes;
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
        var cached = scopes.get(name);
        return cached == null ? newScope(name, user) : cached;
    }

    private synchronized Scope newScope(String name, AuthUser user) {
        if (cachedRanges > MAX_CACHED_RANGES) {
            scopes.clear();
            cachedRanges = 0;
        }
        var scope = new Scope(ranges(user, Permission::reads), ranges(user, Permission::writes));
        scopes.put(name, scope);
        return scope;
    }

    private KeyRangeSet ranges(AuthUser user, Predicate<Permission> kind) {
        var ranges = user.roles().stream()
                .flatMap(it -> roles.getOrDefault(it, List.of()).stream())
                .filter(kind)
                .map(Permission::range)
                .toList();
        cachedRanges += ranges.size();
        return new KeyRangeSet(ranges);
    }

    private static long bytesOf(String name, AuthUser user) {
        return ACCOUNT_BYTES
                + 2L * name.length()
                + user.roles().stream()
                        .mapToLong(it -> ITEM_BYTES + 2L * it.length())
                        .sum();
    }

    private static long bytesOf(String role, List<Permission> permissions) {
        return ACCOUNT_BYTES
                + 2L * role.length()
                + permissions.stream()
                        .map(Permission::range)
                        .mapToLong(it ->
                                (long) ITEM_BYTES + it.key().length() + it.end().length())
                        .sum();
    }
}

package turtlelab.node.state.auth;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import turtlelab.node.base.Bytes;

/** All users and roles at one moment. Never changes; any thread. */
public final class Accounts {
    /** The user who must be there, and the role that allows everything without being there. */
    public static final String ROOT = "root";

    static final Comparator<String> BY_BYTES = Comparator.comparing(Bytes::utf8);
    private final Head head;
    private final Map<String, User> users;
    private final Map<String, List<Permission>> roles;
    private final Map<String, Scope> scopes = new ConcurrentHashMap<>();

    /**
     * What holds for all.
     *
     * @param disabledAt the revision at which authentication was turned off last, which ended all
     *     logins
     */
    record Head(boolean enabled, long revision, long disabledAt) {
        static final Head FIRST = new Head(false, 1, 0);
    }

    /** What all roles of a user allow together. */
    record Scope(Reach reads, Reach writes) {}

    Accounts(Head head, Map<String, User> users, Map<String, List<Permission>> roles) {
        this.head = head;
        this.users = Map.copyOf(users);
        this.roles = Map.copyOf(roles);
    }

    public boolean enabled() {
        return head.enabled();
    }

    /**
     * Whether it may matter who asks: with a user there, the log may have authentication on by now.
     */
    public boolean areInUse() {
        return !users.isEmpty();
    }

    /** Grows with every change of a user or a role. */
    public long revision() {
        return head.revision();
    }

    /** The revision at which authentication was turned off last, which ended all logins. */
    public long disabledAt() {
        return head.disabledAt();
    }

    public Optional<User> user(String name) {
        return Optional.ofNullable(users.get(name));
    }

    /** Its permissions, by their first keys. */
    public Optional<List<Permission>> role(String name) {
        return Optional.ofNullable(roles.get(name));
    }

    public List<String> userNames() {
        return users.keySet().stream().sorted(BY_BYTES).toList();
    }

    public List<String> roleNames() {
        return roles.keySet().stream().sorted(BY_BYTES).toList();
    }

    /** Whether a login at that revision still counts. */
    boolean honours(String name, long revision) {
        var user = users.get(name);
        return user != null && revision >= Math.max(user.since(), head.disabledAt());
    }

    Scope scope(String name, User user) {
        return scopes.computeIfAbsent(
                name,
                _ -> new Scope(reach(user, Permission::reads), reach(user, Permission::writes)));
    }

    private Reach reach(User user, Predicate<Permission> kind) {
        return new Reach(
                user.roles().stream()
                        .flatMap(it -> roles.getOrDefault(it, List.of()).stream())
                        .filter(kind)
                        .map(Permission::range)
                        .toList());
    }
}

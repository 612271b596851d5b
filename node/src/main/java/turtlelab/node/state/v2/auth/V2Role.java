package turtlelab.node.state.v2.auth;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A v2 role and its permissions.
 *
 * @param grant the grant list sent at creation, or null; it has no effect, but etcd returns it
 *     until the role is changed
 * @param revoke likewise
 */
public record V2Role(
        String name,
        V2Permissions permissions,
        @Nullable V2Permissions grant,
        @Nullable V2Permissions revoke) {
    /** The role that may do everything; it always exists and never changes. */
    public static final String ROOT = "root";

    /** The role of unauthenticated clients. */
    public static final String GUEST = "guest";

    static final V2Role ROOT_ROLE = new V2Role(ROOT, V2Permissions.ALL);
    static final V2Role DEFAULT_GUEST = new V2Role(GUEST, V2Permissions.ALL);

    /** A role created without grant or revoke lists. */
    public V2Role(String name, V2Permissions permissions) {
        this(name, permissions, null, null);
    }

    /** Whether a key is covered. */
    public boolean hasAccess(String key, boolean write) {
        return name.equals(ROOT) || patterns(write).stream().anyMatch(pattern -> covers(pattern, key));
    }

    /** Whether a key is covered with all below it. */
    public boolean hasRecursiveAccess(String key, boolean write) {
        return name.equals(ROOT)
                || patterns(write).stream().anyMatch(pattern -> pattern.endsWith("*") && covers(pattern, key));
    }

    private List<String> patterns(boolean write) {
        @Nullable List<String> patterns = write ? permissions.write() : permissions.read();
        return patterns == null ? List.of() : patterns;
    }

    private static boolean covers(String pattern, String key) {
        return pattern.endsWith("*") ? key.startsWith(pattern.substring(0, pattern.length() - 1)) : key.equals(pattern);
    }
}

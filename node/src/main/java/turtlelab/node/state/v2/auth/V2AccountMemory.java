package turtlelab.node.state.v2.auth;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Estimates of the heap that v2 users and roles take. */
final class V2AccountMemory {
    private static final int ACCOUNT_BYTES = 320;
    private static final int TEXT_BYTES = 48;

    private V2AccountMemory() {}

    static long of(V2User user) {
        return ACCOUNT_BYTES + of(user.name()) + of(user.roles());
    }

    static long of(V2Role role) {
        return ACCOUNT_BYTES + of(role.name()) + of(role.permissions()) + of(role.grant()) + of(role.revoke());
    }

    private static long of(@Nullable V2Permissions permissions) {
        return permissions == null ? 0 : of(permissions.read()) + of(permissions.write());
    }

    private static long of(@Nullable List<String> texts) {
        return texts == null ? 0 : texts.stream().mapToLong(V2AccountMemory::of).sum();
    }

    private static long of(String text) {
        return TEXT_BYTES + 2L * text.length();
    }
}

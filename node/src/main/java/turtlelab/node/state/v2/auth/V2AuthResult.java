package turtlelab.node.state.v2.auth;

/** The result of a {@link V2AuthCommand}. */
public sealed interface V2AuthResult {
    record Done() implements V2AuthResult {}

    /** The user as it is now. */
    record OfUser(V2User user, boolean created) implements V2AuthResult {}

    /** The role as it is now. */
    record OfRole(V2Role role, boolean created) implements V2AuthResult {}

    /** Nothing changed; the text is etcd's. */
    record Refused(Reason reason, String text) implements V2AuthResult {}

    /** The reason for a rejection. */
    enum Reason {
        INVALID,
        FORBIDDEN,
        MISSING,
        CONFLICT
    }
}

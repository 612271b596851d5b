package turtlelab.node.auth;

import java.util.Optional;
import turtlelab.node.state.StateView;
import turtlelab.node.state.auth.AuthInfo;

/** A provider of the tokens that clients get at login and send with later requests. Thread-safe. */
public sealed interface TokenProvider permits SimpleTokens, JwtTokens {
    /** The token's user; empty if it is invalid, expired or unknown to this member. */
    Optional<AuthInfo> authenticate(String token);

    /**
     * Whether it may have been issued by a member that has applied more of the log than this one.
     */
    boolean mayBeAhead(String token, StateView state);
}

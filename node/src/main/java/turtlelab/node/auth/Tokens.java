package turtlelab.node.auth;

import java.util.Optional;
import turtlelab.node.state.StateView;
import turtlelab.node.state.auth.Asker;

/**
 * A provider of the tokens that clients get at login and send with later requests. Thread-safe.
 */
public sealed interface Tokens permits SimpleTokens, SignedTokens {
    /**
 * The token's user; empty if it is invalid, expired or unknown to this member.
 */
    Optional<Asker> holder(String token);

    /**
 * Whether it may have been issued by a member that has applied more of the log than this one.
 */
    boolean mayBeAhead(String token, StateView state);
}

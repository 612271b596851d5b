package turtlelab.common.quorum;

import java.util.Optional;

/** The quorum guard's decision on a membership change, with its calculation. */
public sealed interface QuorumVerdict {
    /** The calculation, as a message. */
    String arithmetic();

    /** The change keeps the cluster available, even if a new member never starts. */
    record Allowed(String arithmetic, Optional<String> warning) implements QuorumVerdict {}

    /** The change could cost the quorum. */
    record Refused(String arithmetic, String fix) implements QuorumVerdict {}

    default boolean allowed() {
        return switch (this) {
            case Allowed _ -> true;
            case Refused _ -> false;
        };
    }
}

package turtlelab.common.labclock;

import java.util.List;

/**
 * The names under which a lab shows Raft messages, and by which commands and lessons select them.
 */
public final class MessageKinds {
    public static final List<String> ALL =
            List.of(
                    "pre-vote",
                    "pre-vote-granted",
                    "pre-vote-refused",
                    "vote",
                    "vote-granted",
                    "vote-refused",
                    "append",
                    "append-accepted",
                    "append-refused",
                    "commit",
                    "heartbeat",
                    "heartbeat-answer",
                    "forward",
                    "forward-refused",
                    "read",
                    "read-answer",
                    "take-over",
                    "snapshot",
                    "snapshot-answer",
                    "removed");

    private MessageKinds() {}
}

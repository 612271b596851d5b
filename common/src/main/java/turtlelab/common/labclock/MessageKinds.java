package turtlelab.common.labclock;

import java.util.List;
import java.util.Map;

/**
 * The names under which a lab shows Raft messages, and by which commands and lessons select them.
 */
public final class MessageKinds {
    public static final List<String> ALL = List.of(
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

    private static final Map<String, String> RPC_NAMES = Map.of(
            "append",
            "AppendEntries",
            "pre-vote",
            "PreVote",
            "vote",
            "RequestVote",
            "read",
            "ReadIndex",
            "snapshot",
            "InstallSnapshot",
            "take-over",
            "TimeoutNow");

    private MessageKinds() {}

    /** The name in the Raft paper: {@code vote-granted} is {@code RequestVote granted}. */
    public static String toRpcName(String kind) {
        var parts = kind.split("-(?=granted|accepted|refused|answer)", -1);
        var name = RPC_NAMES.getOrDefault(parts[0], parts[0]);
        return parts.length == 1 ? name : name + " " + parts[1].replace("answer", "response");
    }
}

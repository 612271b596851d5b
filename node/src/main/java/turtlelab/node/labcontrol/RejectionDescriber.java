package turtlelab.node.labcontrol;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.raft.tracker.RejectedMessage;

/**
 * A describer of why a node has refused or ignored a message, in the lab's names and units.
 *
 * @param names the members' names by hex ID
 */
public record RejectionDescriber(Map<String, String> names, Duration tick) {
    /** Returns the rejection as the lab gets it. */
    public RaftStatusReport.Rejection describe(RejectedMessage rejected) {
        var message = rejected.message();
        var values = rejected.values().stream().map(this::format).toArray();
        return new RaftStatusReport.Rejection(
                rejected.number(),
                message.from().hex(),
                kindOf(message),
                message.term(),
                message instanceof RaftMessage.AppendEntries append
                        ? append.previous().index()
                        : 0,
                rejected.reason().text().formatted(values));
    }

    private String format(Object value) {
        return switch (value) {
            case MemberId id -> names.getOrDefault(id.hex(), id.hex());
            case LogPosition it -> "index " + it.index() + ", term " + it.term();
            case RejectedMessage.Ticks ticks -> tick.multipliedBy(ticks.count()).toMillis() + " ms";
            default -> value.toString().toLowerCase(Locale.ROOT).replace('_', '-');
        };
    }

    /** The name under which the lab's relay shows this message. */
    static String kindOf(RaftMessage message) {
        return switch (message) {
            case RaftMessage.PreVoteRequest _ -> "pre-vote";
            case RaftMessage.PreVoteResponse it -> it.granted() ? "pre-vote-granted" : "pre-vote-refused";
            case RaftMessage.VoteRequest _ -> "vote";
            case RaftMessage.VoteResponse it -> it.granted() ? "vote-granted" : "vote-refused";
            case RaftMessage.AppendEntries _ -> "append";
            case RaftMessage.AppendAccepted _ -> "append-accepted";
            case RaftMessage.AppendRefused _ -> "append-refused";
            case RaftMessage.Heartbeat it -> it.round() == 0 ? "commit" : "heartbeat";
            case RaftMessage.HeartbeatResponse _ -> "heartbeat-answer";
            case RaftMessage.ForwardedCommands _, RaftMessage.ForwardedChange _ -> "forward";
            case RaftMessage.ForwardRefused _ -> "forward-refused";
            case RaftMessage.ReadIndexRequest _ -> "read";
            case RaftMessage.ReadIndexResponse _ -> "read-answer";
            case RaftMessage.TimeoutNow _ -> "take-over";
            case RaftMessage.SnapshotOffer _, RaftMessage.SnapshotChunk _ -> "snapshot";
            case RaftMessage.SnapshotResponse _ -> "snapshot-answer";
            case RaftMessage.Removed _ -> "removed";
        };
    }
}

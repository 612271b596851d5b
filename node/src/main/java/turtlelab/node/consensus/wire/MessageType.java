package turtlelab.node.consensus.wire;

import turtlelab.node.consensus.RaftMessage;

/**
 * The type of a Raft message. The ordinal is its first byte on the wire: append only, never
 * reorder. The relay of labctl keeps a matching list of names.
 */
enum MessageType {
    PRE_VOTE_REQUEST,
    PRE_VOTE_ANSWER,
    VOTE_REQUEST,
    VOTE_ANSWER,
    APPEND,
    APPEND_ACCEPTED,
    APPEND_REFUSED,
    HEARTBEAT,
    HEARTBEAT_ANSWER,
    FORWARDED_COMMANDS,
    FORWARDED_CHANGE,
    FORWARD_REFUSED,
    READ_REQUEST,
    READ_ANSWER,
    TIMEOUT_NOW,
    SNAPSHOT_OFFER,
    SNAPSHOT_CHUNK,
    SNAPSHOT_ANSWER,
    REMOVED;

    static MessageType of(RaftMessage message) {
        return switch (message) {
            case RaftMessage.PreVoteRequest _ -> PRE_VOTE_REQUEST;
            case RaftMessage.PreVoteResponse _ -> PRE_VOTE_ANSWER;
            case RaftMessage.VoteRequest _ -> VOTE_REQUEST;
            case RaftMessage.VoteResponse _ -> VOTE_ANSWER;
            case RaftMessage.AppendEntries _ -> APPEND;
            case RaftMessage.AppendAccepted _ -> APPEND_ACCEPTED;
            case RaftMessage.AppendRefused _ -> APPEND_REFUSED;
            case RaftMessage.Heartbeat _ -> HEARTBEAT;
            case RaftMessage.HeartbeatResponse _ -> HEARTBEAT_ANSWER;
            case RaftMessage.ForwardedCommands _ -> FORWARDED_COMMANDS;
            case RaftMessage.ForwardedChange _ -> FORWARDED_CHANGE;
            case RaftMessage.ForwardRefused _ -> FORWARD_REFUSED;
            case RaftMessage.ReadIndexRequest _ -> READ_REQUEST;
            case RaftMessage.ReadIndexResponse _ -> READ_ANSWER;
            case RaftMessage.TimeoutNow _ -> TIMEOUT_NOW;
            case RaftMessage.SnapshotOffer _ -> SNAPSHOT_OFFER;
            case RaftMessage.SnapshotChunk _ -> SNAPSHOT_CHUNK;
            case RaftMessage.SnapshotResponse _ -> SNAPSHOT_ANSWER;
            case RaftMessage.Removed _ -> REMOVED;
        };
    }
}

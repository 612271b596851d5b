package turtlelab.node.consensus.raft;

import java.util.List;
import java.util.stream.Collectors;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.consensus.wire.ChangeCodec;
import turtlelab.node.consensus.wire.MalformedMessageException;

/** A formatter of Raft messages, entries and roles for script output. */
final class RaftFormatter {
    private RaftFormatter() {}

    static String of(RaftMessage message) {
        var route = message.from() + ">" + message.to() + " t" + message.term() + " ";
        return route + body(message);
    }

    private static String body(RaftMessage message) {
        return switch (message) {
            case RaftMessage.PreVoteRequest request -> "would you vote for " + of(request.last()) + "?";
            case RaftMessage.PreVoteResponse answer -> answer.granted() ? "I would" : "I would not";
            case RaftMessage.VoteRequest request ->
                (request.transfer() ? "vote, by the leader's wish, for " : "vote for ") + of(request.last());
            case RaftMessage.VoteResponse answer -> answer.granted() ? "my vote" : "not my vote";
            case RaftMessage.AppendEntries append ->
                "append after %s: %s; commit %d"
                        .formatted(of(append.previous()), of(append.entries()), append.commit());
            case RaftMessage.AppendAccepted accepted -> "accepted up to " + accepted.match();
            case RaftMessage.AppendRefused refused ->
                "refused after " + refused.previous() + ", at best " + of(refused.hint());
            case RaftMessage.Heartbeat beat -> "heartbeat %d; commit %d".formatted(beat.round(), beat.commit());
            case RaftMessage.HeartbeatResponse answer -> "heard " + answer.round();
            case RaftMessage.ForwardedCommands forwarded ->
                "please propose "
                        + forwarded.commands().stream()
                                .map(command -> command.utf8())
                                .collect(Collectors.joining(" "));
            case RaftMessage.ForwardedChange forwarded -> "please " + of(forwarded.change());
            case RaftMessage.ForwardRefused refused -> "not proposed: " + refused.refusal();
            case RaftMessage.ReadIndexRequest _ -> "where may I read?";
            case RaftMessage.ReadIndexResponse answer -> "read at " + answer.index();
            case RaftMessage.TimeoutNow _ -> "campaign now";
            case RaftMessage.SnapshotOffer offer ->
                "snapshot as of " + of(offer.metadata().position());
            case RaftMessage.SnapshotChunk chunk -> "snapshot from " + chunk.offset();
            case RaftMessage.SnapshotResponse answer -> "snapshot " + answer.stage();
            case RaftMessage.Removed _ -> "you were removed";
        };
    }

    static String of(LogPosition position) {
        return position.index() + "/" + position.term();
    }

    static String of(List<RaftEntry> entries) {
        return entries.isEmpty()
                ? "nothing"
                : entries.stream().map(RaftFormatter::of).collect(Collectors.joining(", "));
    }

    static String of(RaftEntry entry) {
        var what = switch (entry.kind()) {
            case EMPTY -> "empty";
            case COMMAND -> entry.data().utf8();
            case MEMBERSHIP -> of(change(entry));
        };
        return of(entry.position()) + " " + what;
    }

    static String of(MembershipChange change) {
        return switch (change) {
            case MembershipChange.AddVoter(var id, var _) -> "add " + id;
            case MembershipChange.AddLearner(var id, var _) -> "learner " + id;
            case MembershipChange.Promote(var id) -> "promote " + id;
            case MembershipChange.Update(var id, var _) -> "update " + id;
            case MembershipChange.Remove(var id) -> "remove " + id;
        };
    }

    static String of(RoleChange change) {
        var leader = change.leader().equals(MemberId.NONE) ? "no leader" : "leader " + change.leader();
        return "%s in term %d, %s".formatted(change.role(), change.term(), leader);
    }

    static String of(Membership membership) {
        var learners = membership.learners().isEmpty() ? "" : ", learners " + membership.learners();
        return "voters " + membership.voters() + learners;
    }

    static MembershipChange change(RaftEntry entry) {
        try {
            return ChangeCodec.decode(entry.data()).change();
        } catch (MalformedMessageException e) {
            throw new AssertionError(e);
        }
    }
}

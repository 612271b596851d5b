package turtlelab.node.consensus.wire;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftMessage.SnapshotResponse.Stage;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftSnapshotMeta;

/** One message of each kind, with every field away from its default. */
final class SampleMessages {
    private static final MemberId A = MemberId.ofHex("8e9e05c52164694d");
    private static final MemberId B = new MemberId(2);
    private static final LogPosition POSITION = new LogPosition(7, 3);

    private SampleMessages() {}

    static List<RaftMessage> all() {
        return List.of(
                new RaftMessage.PreVoteRequest(A, B, 4, POSITION),
                new RaftMessage.PreVoteResponse(A, B, 4, true),
                new RaftMessage.VoteRequest(A, B, 4, POSITION, true),
                new RaftMessage.VoteResponse(A, B, 4, true),
                new RaftMessage.AppendEntries(A, B, 4, POSITION, entries(), 6),
                new RaftMessage.AppendEntries(A, B, 4, POSITION, List.of(), 6),
                new RaftMessage.AppendAccepted(A, B, 4, 11),
                new RaftMessage.AppendRefused(A, B, 4, 12, POSITION),
                new RaftMessage.Heartbeat(A, B, 4, 5, 6),
                new RaftMessage.HeartbeatResponse(A, B, 4, 6),
                new RaftMessage.ForwardedCommands(A, B, 4, -9, List.of(Bytes.utf8("x"), Bytes.EMPTY, Bytes.utf8("yz"))),
                new RaftMessage.ForwardedChange(A, B, 4, -9, changes().getFirst(), Bytes.utf8("who")),
                new RaftMessage.ForwardRefused(A, B, 4, -9, RaftRefusal.STOPPED),
                new RaftMessage.ReadIndexRequest(A, B, 4, -3),
                new RaftMessage.ReadIndexResponse(A, B, 4, -3, 8),
                new RaftMessage.TimeoutNow(A, B, 4),
                new RaftMessage.SnapshotOffer(A, B, 4, 77, new RaftSnapshotMeta(POSITION, membership())),
                new RaftMessage.SnapshotChunk(A, B, 4, 77, 1024, Bytes.utf8("image"), -5, true),
                new RaftMessage.SnapshotResponse(A, B, 4, 77, Stage.REJECTED, 2048),
                new RaftMessage.Removed(A, B, 4));
    }

    static List<MembershipChange> changes() {
        var urls = List.of("http://10.0.0.2:2380", "http://10.0.0.3:2380");
        return List.of(
                new MembershipChange.AddVoter(A, urls),
                new MembershipChange.AddLearner(A, List.of()),
                new MembershipChange.Promote(A),
                new MembershipChange.Update(A, urls),
                new MembershipChange.Remove(A));
    }

    private static List<RaftEntry> entries() {
        return List.of(
                new RaftEntry(8, 3, EntryKind.EMPTY, Bytes.EMPTY),
                new RaftEntry(9, 4, EntryKind.COMMAND, Bytes.utf8("put")),
                new RaftEntry(10, 4, EntryKind.MEMBERSHIP, Bytes.utf8("change")));
    }

    private static Membership membership() {
        var members = new TreeMap<MemberId, Peer>();
        members.put(A, new Peer(A, List.of("http://10.0.0.2:2380"), false));
        members.put(B, new Peer(B, List.of("http://10.0.0.3:2380"), true));
        return new Membership(members, Set.of(new MemberId(9), new MemberId(-1)));
    }
}

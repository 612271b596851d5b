package turtlelab.node.replica;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.RaftSnapshotReader;
import turtlelab.node.consensus.RaftSnapshotWriter;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.consensus.StateMachine.AppliedState;
import turtlelab.node.replica.codec.MalformedCommandException;
import turtlelab.node.replica.codec.MembershipCodec;
import turtlelab.node.replica.maintenance.SnapshotTimings;
import turtlelab.node.state.MemberRecords;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.StateSnapshotReader;
import turtlelab.node.storage.StateSnapshotWriter;
import turtlelab.node.storage.Storage;

/**
 * Conversions of snapshots, their metadata and memberships between the storage, state and consensus
 * types.
 */
final class SnapshotConversions {
    private SnapshotConversions() {}

    /** A callback that installs a received snapshot. Apply thread. */
    interface Installer {
        void installed(RaftSnapshotMeta mark, Storage storage);
    }

    static SnapshotMetadata mark(AppliedState applied) {
        var position = applied.position();
        var membership = MembershipCodec.encode(applied.membership());
        return new SnapshotMetadata(position.index(), position.term(), membership);
    }

    static AppliedState appliedState(SnapshotMetadata mark) throws IOException {
        try {
            return new AppliedState(
                    new LogPosition(mark.index(), mark.term()), MembershipCodec.decode(mark.membership()));
        } catch (MalformedCommandException e) {
            throw new IOException("cannot decode the membership in the state file", e);
        }
    }

    static List<MemberRecords.RaftMember> members(Membership membership) {
        return membership.peers().stream()
                .map(peer -> new MemberRecords.RaftMember(peer.id(), peer.peerUrls(), peer.learner()))
                .toList();
    }

    /** The status of a node whose engine has not started. */
    static RaftStatus notStarted(MemberId self, AppliedState recovered) {
        var index = recovered.position().index();
        return new RaftStatus(
                self,
                RaftRole.FOLLOWER,
                MemberId.NONE,
                recovered.position().term(),
                index,
                index,
                index,
                recovered.membership(),
                Map.of());
    }

    static RaftSnapshotReader reader(RaftSnapshotMeta mark, StateSnapshotReader snapshot) {
        return new RaftSnapshotReader() {
            @Override
            public RaftSnapshotMeta metadata() {
                return mark;
            }

            @Override
            public int read(ByteBuffer into) {
                return snapshot.read(into);
            }

            @Override
            public void close() {
                snapshot.close();
            }
        };
    }

    /** The installer of a received snapshot, and the metrics that time it. */
    record Receiver(Installer installer, SnapshotTimings metrics, TimeSource time) {}

    static RaftSnapshotWriter writer(RaftSnapshotMeta mark, Storage old, Receiver receiver) throws IOException {
        var snapshot = StateSnapshotWriter.replacing(old, mark(new AppliedState(mark.position(), mark.membership())));
        var time = receiver.time();
        var metrics = receiver.metrics();
        long from = time.nanos();
        return new RaftSnapshotWriter() {
            @Override
            public void write(ByteBuffer bytes) throws IOException {
                snapshot.write(bytes);
            }

            @Override
            public void seal() throws IOException {
                long syncStart = time.nanos();
                snapshot.seal();
                metrics.syncs().add(time.nanos() - syncStart);
            }

            @Override
            public void install() throws IOException {
                receiver.installer().installed(mark, snapshot.install());
                metrics.received().add(time.nanos() - from);
            }

            @Override
            public void close() {
                snapshot.close();
            }
        };
    }
}

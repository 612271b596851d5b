package turtlelab.node.auto;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import turtlelab.common.membership.auto.AutoClusterKeys;
import turtlelab.common.membership.auto.MemberTracker.Observation;
import turtlelab.common.membership.auto.ObservedMember;
import turtlelab.common.membership.auto.StoredKey;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.consensus.RaftStatus.PeerProgress;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.state.StateView;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.KeyValue;
import turtlelab.node.state.mvcc.KvResponse;
import turtlelab.node.state.mvcc.KvResult;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.mvcc.RangeOptions;

/** A view of the auto-cluster keys and the members, from this member's state and Raft status. */
record ReconcilerView(StateView state, RaftStatus status) {
    private static final double CAUGHT_UP_RATIO = 0.9;

    /** All keys of automatic clustering. */
    List<StoredKey> keys() {
        var keys = new ArrayList<StoredKey>();
        for (var prefix : List.of(AutoClusterKeys.MGMT, AutoClusterKeys.OWN)) {
            keys.addAll(under(prefix));
        }
        return keys;
    }

    private List<StoredKey> under(String prefix) {
        var range = new KeyRange(Bytes.utf8(prefix), Bytes.wrap(prefixEnd(prefix)));
        return switch (state.kv().range(new Operation.Range(range, RangeOptions.ALL))) {
            case KvResponse.Success(KvResult.Ranged(var found, var _, var _, var _)) ->
                found.stream().map(ReconcilerView::stored).toList();
            case KvResponse.Success _, KvResponse.Deferred _, KvResponse.Refused _ -> List.of();
        };
    }

    private static StoredKey stored(KeyValue key) {
        return new StoredKey(key.key().utf8(), key.value().utf8(), key.createRevision(), key.modRevision());
    }

    /** The first key that no longer has the prefix. */
    private static byte[] prefixEnd(String prefix) {
        var end = prefix.getBytes(StandardCharsets.UTF_8);
        end[end.length - 1]++;
        return end;
    }

    /** All members, as this member sees them while it is leader. */
    List<Observation> members() {
        return state.members().list().stream().map(this::observe).toList();
    }

    private Observation observe(MemberInfo member) {
        var progress = status.progress();
        var self = member.id().equals(status.self());
        return new Observation(
                member.id().value(),
                member.peerUrls(),
                self
                        ? ObservedMember.Role.LEADER
                        : member.learner() ? ObservedMember.Role.LEARNER : ObservedMember.Role.FOLLOWER,
                member.started(),
                self || isActive(progress, member.id()),
                self || isCaughtUp(progress, member.id()));
    }

    /**
     * A new leader initially treats all peers as active; only a response in its own term counts.
     */
    private static boolean isActive(Map<MemberId, PeerProgress> progress, MemberId id) {
        var peer = progress.get(id);
        return peer != null && peer.recentlyActive() && peer.matchIndex() > 0;
    }

    private boolean isCaughtUp(Map<MemberId, PeerProgress> progress, MemberId id) {
        var peer = progress.get(id);
        return peer != null && peer.matchIndex() > 0 && peer.matchIndex() >= status.lastIndex() * CAUGHT_UP_RATIO;
    }
}

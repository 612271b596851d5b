package turtlelab.node.snapshot.etcd;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.BoltSink;
import turtlelab.node.bolt.BoltWriter;
import turtlelab.node.consensus.Membership;
import turtlelab.node.replica.codec.MalformedCommandException;
import turtlelab.node.replica.codec.MembershipCodec;
import turtlelab.node.state.MemberRecords;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.alarm.AlarmStore;
import turtlelab.node.state.auth.AccountRows;
import turtlelab.node.state.lease.LeaseStore;
import turtlelab.node.state.mvcc.KvStore;
import turtlelab.node.state.mvcc.KvTables;
import turtlelab.node.state.mvcc.index.PackedRevision;
import turtlelab.node.storage.StateSnapshotReader;
import turtlelab.node.storage.Storage;

/** A state snapshot as the buckets of a database that etcd 3.4 can start from. */
public final class EtcdContent implements BoltWriter.Content {
    /** Every member has these in its heap anyway. */
    private static final List<String> SMALL =
            List.of(KvTables.META, AccountRows.TABLE, MemberRecords.TABLE, AlarmStore.TABLE);

    /** All other tables go into our own bucket. */
    private static final Set<String> TRANSLATED = Set.of(
            KvTables.REVISIONS,
            KvTables.META,
            LeaseStore.TABLE,
            AccountRows.TABLE,
            MemberRecords.TABLE,
            AlarmStore.TABLE);

    private final StateSnapshotReader snapshot;

    /** The caller keeps ownership of the snapshot. */
    public EtcdContent(StateSnapshotReader snapshot) {
        this.snapshot = snapshot;
    }

    /** Creates the tables that a state lacks on which no node has run yet. */
    public static void createMissingTables(Storage storage) {
        Stream.concat(SMALL.stream(), Stream.of(KvTables.REVISIONS, LeaseStore.TABLE))
                .forEach(storage::table);
    }

    @Override
    public void writeTo(BoltSink file) throws IOException {
        try (var storage = Storage.inMemory()) {
            var membership = membership();
            writeTo(small(storage, membership), membership, file);
        }
    }

    private void writeTo(ReplicatedState small, Membership membership, BoltSink file) throws IOException {
        ClusterBuckets.writeAlarms(small.alarms(), in(EtcdBucket.ALARM, file));
        AuthBuckets.write(small.accounts(), file);
        ClusterBuckets.writeVersion(small.clusterVersion(), in(EtcdBucket.CLUSTER, file));
        KeyBucket.write(snapshot.entries(KvTables.REVISIONS), small.kv().revision(), in(EtcdBucket.KEY, file));
        LeaseBucket.write(snapshot.entries(LeaseStore.TABLE), in(EtcdBucket.LEASE, file));
        ClusterBuckets.writeMembers(small.members(), in(EtcdBucket.MEMBERS, file));
        ClusterBuckets.writeRemoved(membership.removed(), in(EtcdBucket.REMOVED, file));
        writeMeta(small.kv().compactedRevision(), in(EtcdBucket.META, file));
        var logins = AuthBuckets.logins(small.accounts());
        TurtledBucket.write(snapshot.without(TRANSLATED), logins, in(EtcdBucket.OWN, file));
    }

    /**
     * A running compaction is written as finished. etcd then hides the leftover revisions and
     * removes them with its next compaction.
     */
    private void writeMeta(long compacted, BoltSink bucket) throws IOException {
        bucket.entry(EtcdBucket.APPLIED, Bytes.of(snapshot.metadata().index()));
        if (compacted != KvStore.NEVER) {
            var revision = RevisionKey.of(PackedRevision.revision(compacted, 0, false));
            bucket.entry(EtcdBucket.FINISHED, revision);
            bucket.entry(EtcdBucket.SCHEDULED, revision);
        }
    }

    /** A state with only the small tables, used to decode them. */
    private ReplicatedState small(Storage empty, Membership membership) {
        for (var name : SMALL) {
            var table = empty.table(name);
            for (var entries = snapshot.entries(name); entries.next(); ) {
                table.put(entries.key(), entries.value());
            }
        }
        var state = ReplicatedState.open(empty);
        state.setMembers(membership.peers().stream()
                .map(it -> new MemberRecords.RaftMember(it.id(), it.peerUrls(), it.learner()))
                .toList());
        state.publish(snapshot.metadata().index());
        return state;
    }

    private Membership membership() {
        try {
            return MembershipCodec.decode(snapshot.metadata().membership());
        } catch (MalformedCommandException e) {
            throw new IllegalStateException("cannot decode the membership that this member just wrote", e);
        }
    }

    private static BoltSink in(EtcdBucket bucket, BoltSink file) throws IOException {
        file.bucket(bucket.bytes());
        return file;
    }
}

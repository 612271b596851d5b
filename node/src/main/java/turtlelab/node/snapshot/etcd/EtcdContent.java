package turtlelab.node.snapshot.etcd;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.BoltSink;
import turtlelab.node.bolt.BoltWriter;
import turtlelab.node.consensus.Membership;
import turtlelab.node.replica.wire.MalformedCommand;
import turtlelab.node.replica.wire.MembershipCodec;
import turtlelab.node.state.MemberRecords;
import turtlelab.node.state.State;
import turtlelab.node.state.alarm.Alarms;
import turtlelab.node.state.auth.AccountRows;
import turtlelab.node.state.kv.KvStore;
import turtlelab.node.state.kv.KvTables;
import turtlelab.node.state.kv.index.Packed;
import turtlelab.node.state.lease.Leases;
import turtlelab.node.storage.ImageReader;
import turtlelab.node.storage.Storage;

/**
 * A state snapshot as the buckets of a database that etcd 3.4 can start from.
 */
public final class EtcdContent implements BoltWriter.Content {
    /** Every member has these in its heap anyway. */
    private static final List<String> SMALL =
            List.of(KvTables.META, AccountRows.TABLE, MemberRecords.TABLE, Alarms.TABLE);

    /** All other tables go into our own bucket. */
    private static final Set<String> TRANSLATED =
            Set.of(
                    KvTables.REVISIONS,
                    KvTables.META,
                    Leases.TABLE,
                    AccountRows.TABLE,
                    MemberRecords.TABLE,
                    Alarms.TABLE);

    private final ImageReader image;

    /**
 * The caller keeps ownership of the snapshot.
 */
    public EtcdContent(ImageReader image) {
        this.image = image;
    }

    @Override
    public void tell(BoltSink file) throws IOException {
        try (var storage = Storage.inMemory()) {
            var membership = membership();
            tell(small(storage, membership), membership, file);
        }
    }

    private void tell(State small, Membership membership, BoltSink file) throws IOException {
        Cluster.writeAlarms(small.alarms(), in(Bucket.ALARM, file));
        Auth.write(small.accounts(), file);
        Cluster.writeVersion(small.clusterVersion(), in(Bucket.CLUSTER, file));
        Keys.write(image.entries(KvTables.REVISIONS), small.kv().revision(), in(Bucket.KEY, file));
        Grants.write(image.entries(Leases.TABLE), in(Bucket.LEASE, file));
        Cluster.writeMembers(small.members(), in(Bucket.MEMBERS, file));
        Cluster.writeRemoved(membership.removed(), in(Bucket.REMOVED, file));
        writeMeta(small.kv().compactedRevision(), in(Bucket.META, file));
        var logins = Auth.logins(small.accounts());
        OwnBucket.write(image.without(TRANSLATED), logins, in(Bucket.OWN, file));
    }

    /**
 * A running compaction is written as finished. etcd then hides the leftover revisions and removes them with its next compaction.
 */
    private void writeMeta(long compacted, BoltSink bucket) throws IOException {
        bucket.entry(Bucket.APPLIED, Bytes.of(image.mark().index()));
        if (compacted != KvStore.NEVER) {
            var revision = RevisionKey.of(Packed.revision(compacted, 0, false));
            bucket.entry(Bucket.FINISHED, revision);
            bucket.entry(Bucket.SCHEDULED, revision);
        }
    }

    /**
 * A state with only the small tables, used to decode them.
 */
    private State small(Storage empty, Membership membership) {
        for (var name : SMALL) {
            var table = empty.table(name);
            for (var entries = image.entries(name); entries.next(); ) {
                table.put(entries.key(), entries.value());
            }
        }
        var state = State.open(empty);
        state.membersAre(
                membership.peers().stream()
                        .map(it -> new MemberRecords.Place(it.id(), it.peerUrls(), it.learner()))
                        .toList());
        state.publish(image.mark().index());
        return state;
    }

    private Membership membership() {
        try {
            return MembershipCodec.decode(image.mark().membership());
        } catch (MalformedCommand e) {
            throw new IllegalStateException("cannot decode the membership that this member just wrote", e);
        }
    }

    private static BoltSink in(Bucket bucket, BoltSink file) throws IOException {
        file.bucket(bucket.bytes());
        return file;
    }
}

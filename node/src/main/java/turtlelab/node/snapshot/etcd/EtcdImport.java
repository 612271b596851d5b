package turtlelab.node.snapshot.etcd;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import turtlelab.common.base.EtcdVersion;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.BoltSink;
import turtlelab.node.state.lease.LeaseStore;
import turtlelab.node.state.mvcc.KvStore;
import turtlelab.node.state.mvcc.KvTables;
import turtlelab.node.state.mvcc.index.PackedRevision;
import turtlelab.node.storage.StateSnapshotSink;

/** A converter from the buckets of etcd to state tables. It validates each entry. */
public final class EtcdImport implements BoltSink {
    private static final int MAX_WARNINGS = 10;

    private final StateSnapshotSink sink;
    private final KeyBucket keyBucket;
    private final TurtledBucket own;
    private final AuthBuckets auth = new AuthBuckets();
    private final Set<EtcdBucket> seen = EnumSet.noneOf(EtcdBucket.class);
    private final List<String> warnings = new ArrayList<>();
    private @Nullable EtcdBucket bucket;
    private long compacted = KvStore.NEVER;
    private long appliedIndex;

    public EtcdImport(StateSnapshotSink sink) {
        this.sink = sink;
        this.keyBucket = new KeyBucket(sink);
        this.own = new TurtledBucket(sink);
    }

    @Override
    public void bucket(Bytes name) {
        bucket = EtcdBucket.named(name).orElse(null);
        if (bucket == null) {
            warn("the bucket \"" + name.utf8() + "\" is not etcd's, and is left out");
            return;
        }
        seen.add(bucket);
        if (bucket == EtcdBucket.KEY) {
            sink.table(KvTables.REVISIONS);
        } else if (bucket == EtcdBucket.LEASE) {
            sink.table(LeaseStore.TABLE);
        }
    }

    @Override
    public void entry(Bytes key, Bytes value) throws IOException {
        switch (bucket) {
            case ALARM -> ClusterBuckets.warning(key).ifPresent(this::warn);
            case AUTH -> auth.readHeader(key, value);
            case ROLES -> auth.readRole(key, value);
            case USERS -> auth.readUser(key, value);
            case KEY -> keyBucket.read(key, value);
            case LEASE -> LeaseBucket.read(key, value, sink);
            case META -> readMeta(key, value);
            case OWN -> own.read(key, value);
            case CLUSTER, MEMBERS, REMOVED -> {} // a restored cluster has new members
            case null -> {}
        }
    }

    /** Sends the remaining tables to the sink and returns the warnings to show on restore. */
    public List<String> finish() throws IOException {
        if (!seen.containsAll(Set.of(EtcdBucket.KEY, EtcdBucket.META))) {
            throw new IOException("it is a bbolt database, but not one of etcd 3");
        }
        keyBucket.finish(compacted);
        auth.finish(own.finish(), sink);
        return warnings;
    }

    /** The revision of the last retained change, which etcdctl reports as the file's revision. */
    public long newestEntry() {
        return keyBucket.newest();
    }

    /** How far the log had been applied. */
    public long appliedIndex() {
        return appliedIndex;
    }

    /**
     * A compaction takes effect once scheduled, since some of its revisions may already be gone.
     */
    private void readMeta(Bytes key, Bytes value) throws IOException {
        if (key.equals(EtcdBucket.FINISHED) || key.equals(EtcdBucket.SCHEDULED)) {
            compacted = Math.max(compacted, PackedRevision.mainOf(RevisionKey.packed(value)));
        } else if (key.equals(EtcdBucket.APPLIED) && value.length() == Long.BYTES) {
            appliedIndex = value.asByteBuffer().getLong();
        } else if (key.equals(EtcdBucket.STORAGE_VERSION) && !isKnownFormat(value.utf8())) {
            throw new IOException(("it has the format of etcd %s, and turtled reads %s to %s:"
                            + " downgrade that etcd, or copy its keys with `etcdctl make-mirror`")
                    .formatted(
                            value.utf8(),
                            EtcdVersion.oldestKnown().majorMinor(),
                            EtcdVersion.newestKnown().majorMinor()));
        }
    }

    /** A newer format may hold data that the import would drop unnoticed. */
    private static boolean isKnownFormat(String storageVersion) {
        return EtcdVersion.parse(storageVersion)
                .filter(it -> !it.isNewerThanKnown())
                .isPresent();
    }

    private void warn(String warning) {
        if (warnings.size() < MAX_WARNINGS) {
            warnings.add(warning);
        }
    }
}

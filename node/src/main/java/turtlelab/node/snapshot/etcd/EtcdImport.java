package turtlelab.node.snapshot.etcd;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.BoltSink;
import turtlelab.node.state.kv.KvStore;
import turtlelab.node.state.kv.KvTables;
import turtlelab.node.state.kv.index.Packed;
import turtlelab.node.state.lease.Leases;
import turtlelab.node.storage.ImageSink;

/**
 * A converter from the buckets of etcd 3.4 to 3.6 to state tables. It validates each entry.
 */
public final class EtcdImport implements BoltSink {
    private static final int MOST_WARNINGS = 10;

    private final ImageSink sink;
    private final Keys keys;
    private final OwnBucket own;
    private final Auth auth = new Auth();
    private final Set<Bucket> seen = EnumSet.noneOf(Bucket.class);
    private final List<String> warnings = new ArrayList<>();
    private @Nullable Bucket bucket;
    private long compacted = KvStore.NEVER;
    private long appliedIndex;

    public EtcdImport(ImageSink sink) {
        this.sink = sink;
        this.keys = new Keys(sink);
        this.own = new OwnBucket(sink);
    }

    @Override
    public void bucket(Bytes name) {
        bucket = Bucket.named(name).orElse(null);
        if (bucket == null) {
            warn("the bucket \"" + name.utf8() + "\" is not etcd's, and is left out");
            return;
        }
        seen.add(bucket);
        if (bucket == Bucket.KEY) {
            sink.table(KvTables.REVISIONS);
        } else if (bucket == Bucket.LEASE) {
            sink.table(Leases.TABLE);
        }
    }

    @Override
    public void entry(Bytes key, Bytes value) throws IOException {
        switch (bucket) {
            case ALARM -> Cluster.warning(key).ifPresent(this::warn);
            case AUTH -> auth.takeHead(key, value);
            case ROLES -> auth.takeRole(key, value);
            case USERS -> auth.takeUser(key, value);
            case KEY -> keys.take(key, value);
            case LEASE -> Grants.take(key, value, sink);
            case META -> takeMeta(key, value);
            case OWN -> own.take(key, value);
            case CLUSTER, MEMBERS, REMOVED -> {} // a restored cluster has new members
            case null -> {}
        }
    }

    /**
 * Sends the remaining tables to the sink and returns the warnings to show on restore.
 */
    public List<String> finish() throws IOException {
        if (!seen.containsAll(Set.of(Bucket.KEY, Bucket.META))) {
            throw new IOException("it is a bbolt database, but not one of etcd 3");
        }
        keys.finish(compacted);
        auth.finish(own.finish(), sink);
        return warnings;
    }

    /**
 * The revision of the last retained change, which etcdctl reports as the file's revision.
 */
    public long newestEntry() {
        return keys.newest();
    }

    /** How far the log had been applied. */
    public long appliedIndex() {
        return appliedIndex;
    }

    /**
 * A compaction takes effect once scheduled, since some of its revisions may already be gone.
 */
    private void takeMeta(Bytes key, Bytes value) throws IOException {
        if (key.equals(Bucket.FINISHED) || key.equals(Bucket.SCHEDULED)) {
            compacted = Math.max(compacted, Packed.mainOf(RevisionKey.packed(value)));
        } else if (key.equals(Bucket.APPLIED) && value.length() == Long.BYTES) {
            appliedIndex = value.asByteBuffer().getLong();
        } else if (key.equals(Bucket.STORAGE_VERSION) && !value.utf8().matches("3\\.[0-6]\\..*")) {
            throw new IOException(
                    ("it has the format of etcd %s, and turtled reads 3.4 to 3.6: downgrade that etcd, or copy its keys with `etcdctl make-mirror`")
                            .formatted(value.utf8()));
        }
    }

    private void warn(String warning) {
        if (warnings.size() < MOST_WARNINGS) {
            warnings.add(warning);
        }
    }
}

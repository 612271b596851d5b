package turtlelab.node.snapshot.etcd;

import java.util.Arrays;
import java.util.Optional;
import turtlelab.node.base.Bytes;

/** The buckets of a database, in the order of their names, which is that of the file. */
enum EtcdBucket {
    ALARM("alarm"),
    AUTH("auth"),
    ROLES("authRoles"),
    USERS("authUsers"),
    CLUSTER("cluster"),
    KEY("key"),
    LEASE("lease"),
    MEMBERS("members"),
    REMOVED("members_removed"),
    META("meta"),
    /** turtled's own bucket; etcd preserves and ignores it. */
    OWN("turtled");

    /** In {@link #META}: the index of the last entry of the log that the database has. */
    static final Bytes APPLIED = Bytes.utf8("consistent_index");

    /** In {@link #META}: the last completed compaction. */
    static final Bytes FINISHED = Bytes.utf8("finishedCompactRev");

    /** In {@link #META}: the last compaction acknowledged to clients. */
    static final Bytes SCHEDULED = Bytes.utf8("scheduledCompactRev");

    /** In {@link #META}, since etcd 3.6. */
    static final Bytes STORAGE_VERSION = Bytes.utf8("storageVersion");

    private final String bucketName;

    EtcdBucket(String bucketName) {
        this.bucketName = bucketName;
    }

    static Optional<EtcdBucket> named(Bytes name) {
        return Arrays.stream(values()).filter(it -> it.bytes().equals(name)).findFirst();
    }

    Bytes bytes() {
        return Bytes.utf8(bucketName);
    }
}

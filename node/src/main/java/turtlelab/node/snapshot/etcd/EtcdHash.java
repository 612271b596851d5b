package turtlelab.node.snapshot.etcd;

import java.util.zip.Checksum;
import turtlelab.node.state.mvcc.KvTables;

/** The input of etcd's HashKV: the entries of its key bucket. */
public final class EtcdHash {
    private EtcdHash() {}

    public static void update(Checksum sum, KvTables.Version version) {
        sum.update(RevisionKey.of(version.packed()).raw());
        sum.update(KeyBucket.message(version).message().toByteArray());
    }
}

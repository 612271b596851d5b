package turtlelab.node.snapshot.etcd;

import java.io.IOException;
import turtlelab.api.StoredLease;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.BoltSink;
import turtlelab.node.bolt.CorruptBoltException;
import turtlelab.node.state.lease.LeaseStore;
import turtlelab.node.storage.StateSnapshotSink;
import turtlelab.node.storage.StorageTable;

/**
 * The bucket of leases, by id. etcd's checkpointed remaining TTL is ignored, because every new
 * leader resets each lease to its full TTL.
 */
final class LeaseBucket {

    private LeaseBucket() {}

    static void write(StorageTable.Entries leases, BoltSink bucket) throws IOException {
        while (leases.next()) {
            var lease = StoredLease.newBuilder()
                    .setId(leases.key().asByteBuffer().getLong())
                    .setTtl(leases.value().asByteBuffer().getLong());
            bucket.entry(leases.key(), ProtoValue.encode(lease));
        }
    }

    static void read(Bytes key, Bytes value, StateSnapshotSink table) throws IOException {
        var lease = ProtoValue.parse(StoredLease.parser(), value, "a lease");
        var id = lease.getId();
        if (id == 0 || !key.equals(Bytes.of(id)) || lease.getTtl() > LeaseStore.MAX_TTL_SECONDS) {
            throw new CorruptBoltException("the lease " + key + " has an invalid id or TTL");
        }
        table.entry(key, Bytes.of(lease.getTtl()));
    }
}

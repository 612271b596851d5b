package turtlelab.node.snapshot.etcd;

import java.io.IOException;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.BoltSink;
import turtlelab.node.bolt.Damaged;
import turtlelab.node.state.lease.Leases;
import turtlelab.node.storage.ImageSink;
import turtlelab.node.storage.Table;

/**
 * The bucket of leases, by id. etcd's checkpointed remaining TTL is ignored, because every new leader resets each lease to its full TTL.
 */
final class Grants {
    private static final int ID = 1;
    private static final int TTL = 2;

    private Grants() {}

    static void write(Table.Entries leases, BoltSink bucket) throws IOException {
        while (leases.next()) {
            var lease =
                    new Message()
                            .with(ID, leases.key().asByteBuffer().getLong())
                            .with(TTL, leases.value().asByteBuffer().getLong());
            bucket.entry(leases.key(), lease.encoded());
        }
    }

    static void take(Bytes key, Bytes value, ImageSink table) throws IOException {
        var lease = Message.read(value, "a lease");
        var id = lease.number(ID);
        if (id == 0 || !key.equals(Bytes.of(id)) || lease.number(TTL) > Leases.MAX_TTL_SECONDS) {
            throw new Damaged("the lease " + key + " has an invalid id or TTL");
        }
        table.entry(key, Bytes.of(lease.number(TTL)));
    }
}

package turtlelab.node.state;

import turtlelab.node.base.Bytes;
import turtlelab.node.state.lease.LeaseStore;
import turtlelab.node.state.mvcc.KvTables;
import turtlelab.node.state.v2.V2Memory;
import turtlelab.node.storage.Storage;

/**
 * An estimate, without loading the state, of the heap that its leases and v2 tree need. Earlier
 * releases stored any amount of them.
 */
public final class HeapEstimate {
    private static final int INDEX_BYTES = 128;

    private HeapEstimate() {}

    /** An upper bound, since every stored version of a key with a lease counts. */
    public static long ofLeasesAndV2(Storage storage) {
        long leases = storage.table(LeaseStore.TABLE).count();
        long bytes = leases * LeaseStore.LEASE_BYTES;
        for (var nodes = storage.table(ReplicatedState.V2_NODES).from(Bytes.EMPTY); nodes.next(); ) {
            bytes += V2Memory.ofNode(nodes.key().utf8(), "") + nodes.value().length();
        }
        var versions = storage.table(KvTables.REVISIONS).from(Bytes.EMPTY);
        while (leases > 0 && versions.next()) {
            var version = KvTables.Version.of(versions.key(), versions.value()).keyValue();
            if (version.lease() != 0) {
                bytes += INDEX_BYTES
                        + LeaseStore.ATTACHMENT_BYTES
                        + 2L * version.key().length();
            }
        }
        return bytes;
    }
}

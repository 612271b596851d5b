package turtlelab.node.storage;

import java.nio.ByteBuffer;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;

/**
 * A record of where a state file comes from. It is local to the member and not part of any
 * snapshot.
 *
 * @param snapshotIndex the last applied index that was reached without this member's WAL; all later
 *     entries were synced to the WAL before they were applied
 */
public record StateFileOrigin(ClusterId cluster, MemberId member, long snapshotIndex) {
    StateFileOrigin withSnapshot(long index) {
        return new StateFileOrigin(cluster, member, index);
    }

    Bytes encoded() {
        var buffer = ByteBuffer.allocate(3 * Long.BYTES);
        buffer.putLong(cluster.value()).putLong(member.value()).putLong(snapshotIndex);
        return Bytes.wrap(buffer.array());
    }

    static StateFileOrigin decoded(Bytes encoded) {
        var buffer = encoded.asByteBuffer();
        return new StateFileOrigin(new ClusterId(buffer.getLong()), new MemberId(buffer.getLong()), buffer.getLong());
    }
}

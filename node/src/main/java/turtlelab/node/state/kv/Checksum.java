package turtlelab.node.state.kv;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.kv.index.KeyIndex;
import turtlelab.node.state.sum.Stretch;

/**
 * A hasher of the store up to a revision. It covers every version that compaction keeps, with its revision, in write order. That is also disk order, so each page is read once, and only the keys of versions up to the compacted revision are decoded.
 */
final class Checksum {
    private static final byte[] NOT_NOTHING = {'k', 'e', 'y'};

    private final KeyIndex index;
    private final Revisions revisions;

    Checksum(KeyIndex index, Revisions revisions) {
        this.index = index;
        this.revisions = revisions;
    }

    /**
 * The hash up to a revision, 0 for the newest, within the given bounds.
 */
    KvHash hash(long asked, KvReader.Moment moment) {
        var refusal = moment.refusal(asked);
        if (refusal.isPresent()) {
            return new KvHash.Refused(refusal.get());
        }
        var revision = asked > 0 ? asked : moment.revision();
        return new KvHash.Hashed(upTo(revision, moment.compacted()), revision, moment.compacted());
    }

    /**
 * Reads every stored version. The caller must check for a concurrent compaction.
 */
    private int upTo(long revision, long compacted) {
        var sum = new CRC32C();
        sum.update(NOT_NOTHING); // As in etcd the sum of an empty store is not 0.
        for (var walk = revisions.walk(); walk.next() && walk.main() <= revision; ) {
            if (walk.main() > compacted || isKept(walk, compacted)) {
                add(walk, sum);
            }
        }
        return (int) sum.getValue();
    }

    /**
 * As {@link #upTo}, for one span.
 */
    Stretch.Sum of(Stretch stretch, long revision, long compacted) {
        var sum = new CRC32C();
        long read = 0;
        for (var walk = revisions.walkFrom(stretch.from());
                walk.next() && walk.main() <= revision; ) {
            if (walk.main() > compacted || isKept(walk, compacted)) {
                if (read >= stretch.enough()) {
                    return new Stretch.Sum((int) sum.getValue(), walk.packed(), compacted);
                }
                add(walk, sum);
                read += walk.stored().length() + Stretch.VERSION_BYTES;
            }
        }
        return new Stretch.Sum((int) sum.getValue(), 0, compacted);
    }

    private static void add(Revisions.Walk walk, CRC32C sum) {
        sum.update(ByteBuffer.allocate(Long.BYTES).putLong(walk.packed()).flip());
        sum.update(walk.stored().raw());
    }

    private boolean isKept(Revisions.Walk walk, long compacted) {
        var history = index.get(walk.key());
        return history != null && history.keeps(walk.packed(), compacted);
    }
}

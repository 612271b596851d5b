package turtlelab.node.soak.client;

import java.util.List;
import turtlelab.node.soak.cluster.MemberDump;

/** A client that writes, records the outcomes and verifies the cluster against them. */
interface SoakClient {
    /** Performs one operation. */
    void act();

    /** Returns the violations in the members' common state. Called while no client writes. */
    List<String> verify(MemberDump common);

    /** The cluster was restored: writes after this point may be lost. */
    void rewind(Restored to);

    /** What a restored cluster has at least: the revision, and the index of the v2 keys. */
    record Restored(long revision, long index) {
        /** The revision or v2 index that applies to a key. */
        long of(String key) {
            return key.startsWith("/") ? index : revision;
        }
    }
}

package turtlelab.node.state.v2.tree;

import java.util.ArrayDeque;
import java.util.Iterator;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.v2.V2Path;
import turtlelab.node.state.v2.tree.V2Node.Directory;

/** FNV-1a over the index and every path with its durable form, in key order. */
final class V2TreeHash {
    private static final long OFFSET = 0xcbf29ce484222325L;
    private static final long PRIME = 0x100000001b3L;

    private long hash = OFFSET;

    private V2TreeHash() {}

    static long of(Directory root, long index) {
        var hash = new V2TreeHash();
        hash.add(Bytes.utf8(Long.toString(index)));
        hash.addTree(root);
        return hash.hash;
    }

    private record OpenDirectory(String path, Iterator<V2Children.Entry> rest) {}

    private void addTree(Directory root) {
        var open = new ArrayDeque<OpenDirectory>();
        open.push(new OpenDirectory(V2Path.ROOT, root.children().iterator()));
        while (!open.isEmpty()) {
            var directory = open.getFirst();
            if (!directory.rest().hasNext()) {
                open.pop();
                continue;
            }
            var child = directory.rest().next();
            var below = V2Path.child(directory.path(), child.name());
            add(Bytes.utf8(below));
            add(V2NodeCodec.encode(child.node()));
            if (child.node() instanceof Directory inner) {
                open.push(new OpenDirectory(below, inner.children().iterator()));
            }
        }
    }

    private void add(Bytes bytes) {
        for (byte b : bytes.raw()) {
            hash = (hash ^ (b & 0xff)) * PRIME;
        }
        hash = (hash ^ 0x100) * PRIME;
    }
}

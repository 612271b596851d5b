package turtlelab.node.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;

/**
 * One level of a tree that is built from ascending keys. A node is written when it is full, and
 * becomes an element of the level above; so only one node of each level is in memory.
 */
final class BoltTreeWriter {
    /** A node gets overflow pages while more than one part in this many would stay empty. */
    private static final int WASTE_DIVISOR = 8;

    /** bbolt panics when it rebalances below a branch that has a single child. */
    private static final int MIN_CHILDREN = 2;

    private static final BoltValue NO_VALUE = new BoltValue.Encoded(Bytes.EMPTY);

    private final Allocator allocator;
    private final short kind;
    private final int flags;
    private final List<Element> pending = new ArrayList<>();
    private int bytes = BoltPage.HEADER;
    private @Nullable BoltTreeWriter above;

    /** An allocator of pages for nodes. */
    interface Allocator {
        /**
         * Allocates the next pages, which are encoded only if needed; returns the first one's ID.
         */
        long put(int pages, Node content) throws IOException;
    }

    /** An encoder of a node's pages, called once their ID is known. */
    interface Node {
        ByteBuffer at(long id) throws IOException;
    }

    private record Element(Bytes key, BoltValue value, long child) {
        int bytes() {
            return BoltPage.ELEMENT + key.length() + value.length();
        }
    }

    /** The leaves of a new tree, whose elements all have these flags. */
    BoltTreeWriter(Allocator allocator, int flags) {
        this(allocator, BoltPage.LEAF, flags);
    }

    private BoltTreeWriter(Allocator allocator, short kind, int flags) {
        this.allocator = allocator;
        this.kind = kind;
        this.flags = flags;
    }

    void add(Bytes key, BoltValue value) throws IOException {
        if (key.compareTo(pending.isEmpty() ? Bytes.EMPTY : pending.getLast().key()) <= 0) {
            throw new IllegalArgumentException("the key " + key + " is empty or out of order");
        }
        add(new Element(key, value, 0));
    }

    /** Writes what is left; returns the ID of the root page. */
    long finish() throws IOException {
        return above == null ? write(pending) : flush(pending).finish();
    }

    /** A branch holds its last child back, so that the next branch has at least two. */
    private void add(Element element) throws IOException {
        var isLeaf = kind == BoltPage.LEAF;
        if (pending.size() > (isLeaf ? 0 : MIN_CHILDREN) && isFullFor(element)) {
            var full = pending.subList(0, pending.size() - (isLeaf ? 0 : 1));
            flush(full);
            full.clear();
            bytes = bytes(pending);
        }
        pending.add(element);
        bytes += element.bytes();
    }

    private boolean isFullFor(Element next) {
        var capacity = Math.ceilDiv(bytes, BoltPage.SIZE) * BoltPage.SIZE;
        return bytes + next.bytes() > capacity && capacity - bytes <= capacity / WASTE_DIVISOR;
    }

    private BoltTreeWriter flush(List<Element> node) throws IOException {
        if (above == null) {
            above = new BoltTreeWriter(allocator, BoltPage.BRANCH, 0);
        }
        var parent = above;
        parent.add(new Element(node.getFirst().key(), NO_VALUE, write(node)));
        return parent;
    }

    private long write(List<Element> node) throws IOException {
        var pages = Math.ceilDiv(bytes(node), BoltPage.SIZE);
        return allocator.put(pages, id -> filled(BoltPage.blank(id, kind, node.size(), pages), node));
    }

    private ByteBuffer filled(ByteBuffer page, List<Element> node) throws IOException {
        var keyAt = BoltPage.HEADER + node.size() * BoltPage.ELEMENT;
        for (var it : node) {
            var distance = keyAt - page.position();
            if (kind == BoltPage.LEAF) {
                page.putInt(flags).putInt(distance);
                page.putInt(it.key().length()).putInt(it.value().length());
            } else {
                page.putInt(distance).putInt(it.key().length()).putLong(it.child());
            }
            keyAt += it.bytes() - BoltPage.ELEMENT;
        }
        for (var it : node) {
            it.value().putInto(page.put(it.key().raw()));
        }
        return page.clear();
    }

    private static int bytes(List<Element> node) {
        var sum = BoltPage.HEADER;
        for (var element : node) {
            sum += element.bytes();
        }
        return sum;
    }
}

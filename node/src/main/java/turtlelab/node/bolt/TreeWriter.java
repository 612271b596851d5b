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
final class TreeWriter {
    /**
 * A node gets overflow pages while more than one part in this many would stay empty.
 */
    private static final int MOST_WASTE = 8;

    /**
 * bbolt panics when it rebalances below a branch that has a single child.
 */
    private static final int FEWEST_CHILDREN = 2;

    private static final Value NO_VALUE = new Value.Made(Bytes.EMPTY);

    private final Space space;
    private final short kind;
    private final int flags;
    private final List<Element> held = new ArrayList<>();
    private int bytes = Page.HEAD;
    private @Nullable TreeWriter above;

    /**
 * An allocator of pages for nodes.
 */
    interface Space {
        /**
 * Allocates the next pages, which are encoded only if needed; returns the first one's ID.
 */
        long put(int pages, Node content) throws IOException;
    }

    /**
 * An encoder of a node's pages, called once their ID is known.
 */
    interface Node {
        ByteBuffer at(long id) throws IOException;
    }

    private record Element(Bytes key, Value value, long child) {
        int bytes() {
            return Page.ELEMENT + key.length() + value.length();
        }
    }

    /** The leaves of a new tree, whose elements all have these flags. */
    TreeWriter(Space space, int flags) {
        this(space, Page.LEAF, flags);
    }

    private TreeWriter(Space space, short kind, int flags) {
        this.space = space;
        this.kind = kind;
        this.flags = flags;
    }

    void add(Bytes key, Value value) throws IOException {
        if (key.compareTo(held.isEmpty() ? Bytes.EMPTY : held.getLast().key()) <= 0) {
            throw new IllegalArgumentException("the key " + key + " is empty or out of order");
        }
        add(new Element(key, value, 0));
    }

    /**
 * Writes what is left; returns the ID of the root page.
 */
    long finish() throws IOException {
        return above == null ? write(held) : pass(held).finish();
    }

    /**
 * A branch holds its last child back, so that the next branch has at least two.
 */
    private void add(Element element) throws IOException {
        var isLeaf = kind == Page.LEAF;
        if (held.size() > (isLeaf ? 0 : FEWEST_CHILDREN) && isFullFor(element)) {
            var full = held.subList(0, held.size() - (isLeaf ? 0 : 1));
            pass(full);
            full.clear();
            bytes = bytes(held);
        }
        held.add(element);
        bytes += element.bytes();
    }

    private boolean isFullFor(Element next) {
        var room = Math.ceilDiv(bytes, Page.SIZE) * Page.SIZE;
        return bytes + next.bytes() > room && room - bytes <= room / MOST_WASTE;
    }

    private TreeWriter pass(List<Element> node) throws IOException {
        if (above == null) {
            above = new TreeWriter(space, Page.BRANCH, 0);
        }
        var parent = above;
        parent.add(new Element(node.getFirst().key(), NO_VALUE, write(node)));
        return parent;
    }

    private long write(List<Element> node) throws IOException {
        var pages = Math.ceilDiv(bytes(node), Page.SIZE);
        return space.put(pages, id -> filled(Page.blank(id, kind, node.size(), pages), node));
    }

    private ByteBuffer filled(ByteBuffer page, List<Element> node) throws IOException {
        var keyAt = Page.HEAD + node.size() * Page.ELEMENT;
        for (var it : node) {
            var distance = keyAt - page.position();
            if (kind == Page.LEAF) {
                page.putInt(flags).putInt(distance);
                page.putInt(it.key().length()).putInt(it.value().length());
            } else {
                page.putInt(distance).putInt(it.key().length()).putLong(it.child());
            }
            keyAt += it.bytes() - Page.ELEMENT;
        }
        for (var it : node) {
            it.value().putInto(page.put(it.key().raw()));
        }
        return page.clear();
    }

    private static int bytes(List<Element> node) {
        var sum = Page.HEAD;
        for (var element : node) {
            sum += element.bytes();
        }
        return sum;
    }
}

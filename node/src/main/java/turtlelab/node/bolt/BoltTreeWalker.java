package turtlelab.node.bolt;

import java.io.IOException;
import turtlelab.node.base.Bytes;

/** An in-order traversal of one B+ tree that rejects any structure that would mislead a search. */
final class BoltTreeWalker {
    /** No real tree is half as deep; the limit protects the stack. */
    private static final int MAX_DEPTH = 64;

    private final BoltPageReader pageReader;
    private final Visitor visitor;
    private Bytes last = Bytes.EMPTY;
    private Bytes lowest = Bytes.EMPTY;

    /** A receiver of the tree's entries. */
    interface Visitor {
        void visit(Bytes key, Bytes value, boolean isBucket) throws IOException;
    }

    BoltTreeWalker(BoltPageReader pageReader, Visitor visitor) {
        this.pageReader = pageReader;
        this.visitor = visitor;
    }

    void from(BoltPage root) throws IOException {
        walk(root, 1);
    }

    private void walk(BoltPage page, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw page.damaged("is more than " + MAX_DEPTH + " pages below its root");
        }
        if (page.count() == 0 && (depth > 1 || page.kind() == BoltPage.BRANCH)) {
            throw page.damaged("is empty");
        }
        switch (page.kind()) {
            case BoltPage.BRANCH -> branch(page, depth);
            case BoltPage.LEAF -> leaf(page);
            default -> throw page.damaged("is neither branch nor leaf");
        }
    }

    private void branch(BoltPage page, int depth) throws IOException {
        for (int i = 0; i < page.count(); i++) {
            long at = BoltPage.HEADER + (long) i * BoltPage.ELEMENT;
            lowest = inOrder(page, page.bytes(at + page.uint32(at), page.uint32(at + 4)));
            walk(pageReader.load(page.int64(at + 8)), depth + 1);
        }
    }

    private void leaf(BoltPage page) throws IOException {
        long free = BoltPage.HEADER + (long) page.count() * BoltPage.ELEMENT;
        for (int i = 0; i < page.count(); i++) {
            long at = BoltPage.HEADER + (long) i * BoltPage.ELEMENT;
            long keyAt = at + page.uint32(at + 4);
            if (keyAt < free) {
                throw page.damaged("has entries that overlap");
            }
            last = inOrder(page, page.bytes(keyAt, page.uint32(at + 8)));
            var value = page.bytes(keyAt + last.length(), page.uint32(at + 12));
            free = keyAt + last.length() + value.length();
            visitor.visit(last, value, (page.uint32(at) & BoltPage.BUCKET) != 0);
        }
    }

    /** Checks that a key is above all earlier ones, and not below its parent branches' keys. */
    private Bytes inOrder(BoltPage page, Bytes key) throws CorruptBoltException {
        if (key.compareTo(last) <= 0 || key.compareTo(lowest) < 0) {
            throw page.damaged("has keys out of order");
        }
        return key;
    }
}

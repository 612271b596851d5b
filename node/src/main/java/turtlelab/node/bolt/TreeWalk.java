package turtlelab.node.bolt;

import java.io.IOException;
import turtlelab.node.base.Bytes;

/**
 * An in-order traversal of one B+ tree that rejects any structure that would mislead a search.
 */
final class TreeWalk {
    /**
 * No real tree is half as deep; the limit protects the stack.
 */
    private static final int HIGHEST = 64;

    private final Pages pages;
    private final Visitor visitor;
    private Bytes last = Bytes.EMPTY;
    private Bytes lowest = Bytes.EMPTY;

    /**
 * A receiver of the tree's entries.
 */
    interface Visitor {
        void visit(Bytes key, Bytes value, boolean isBucket) throws IOException;
    }

    TreeWalk(Pages pages, Visitor visitor) {
        this.pages = pages;
        this.visitor = visitor;
    }

    void from(Page root) throws IOException {
        walk(root, 1);
    }

    private void walk(Page page, int depth) throws IOException {
        if (depth > HIGHEST) {
            throw page.damaged("is more than " + HIGHEST + " pages below its root");
        }
        if (page.count() == 0 && (depth > 1 || page.kind() == Page.BRANCH)) {
            throw page.damaged("is empty");
        }
        switch (page.kind()) {
            case Page.BRANCH -> branch(page, depth);
            case Page.LEAF -> leaf(page);
            default -> throw page.damaged("is neither branch nor leaf");
        }
    }

    private void branch(Page page, int depth) throws IOException {
        for (int i = 0; i < page.count(); i++) {
            long at = Page.HEAD + (long) i * Page.ELEMENT;
            lowest = inOrder(page, page.bytes(at + page.small(at), page.small(at + 4)));
            walk(pages.take(page.large(at + 8)), depth + 1);
        }
    }

    private void leaf(Page page) throws IOException {
        long free = Page.HEAD + (long) page.count() * Page.ELEMENT;
        for (int i = 0; i < page.count(); i++) {
            long at = Page.HEAD + (long) i * Page.ELEMENT;
            long keyAt = at + page.small(at + 4);
            if (keyAt < free) {
                throw page.damaged("has entries that overlap");
            }
            last = inOrder(page, page.bytes(keyAt, page.small(at + 8)));
            var value = page.bytes(keyAt + last.length(), page.small(at + 12));
            free = keyAt + last.length() + value.length();
            visitor.visit(last, value, (page.small(at) & Page.BUCKET) != 0);
        }
    }

    /**
 * Checks that a key is above all earlier ones, and not below its parent branches' keys.
 */
    private Bytes inOrder(Page page, Bytes key) throws Damaged {
        if (key.compareTo(last) <= 0 || key.compareTo(lowest) < 0) {
            throw page.damaged("has keys out of order");
        }
        return key;
    }
}

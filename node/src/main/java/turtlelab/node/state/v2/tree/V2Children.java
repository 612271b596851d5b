package turtlelab.node.state.v2.tree;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;
import turtlelab.node.state.v2.V2Path;

/**
 * The names in a directory, in order: an immutable balanced tree (AVL). Every change copies the few
 * entries from the root to the one concerned and shares the rest, so that a directory of 100,000
 * names costs a change 17 copies and a reader nothing.
 */
final class V2Children implements Iterable<V2Children.Entry> {
    static final V2Children EMPTY = new V2Children(null);

    private final @Nullable Entry root;

    private V2Children(@Nullable Entry root) {
        this.root = root;
    }

    /** One name with its node, and the names before and after it. */
    record Entry(
            String name,
            V2Node node,
            @Nullable Entry left,
            @Nullable Entry right,
            int height) {}

    boolean isEmpty() {
        return root == null;
    }

    @Nullable
    V2Node get(String name) {
        var at = root;
        while (at != null) {
            int order = V2Path.ORDER.compare(name, at.name);
            if (order == 0) {
                return at.node;
            }
            at = order < 0 ? at.left : at.right;
        }
        return null;
    }

    /** A copy with the name mapped to this node. */
    V2Children with(String name, V2Node node) {
        return new V2Children(put(root, name, node));
    }

    /** A copy without the name. */
    V2Children without(String name) {
        return new V2Children(remove(root, name));
    }

    /** In key order. */
    @Override
    public Iterator<Entry> iterator() {
        return new InOrder(root);
    }

    private static Entry put(@Nullable Entry at, String name, V2Node node) {
        if (at == null) {
            return new Entry(name, node, null, null, 1);
        }
        int order = V2Path.ORDER.compare(name, at.name);
        if (order == 0) {
            return new Entry(name, node, at.left, at.right, at.height);
        }
        return order < 0
                ? balanced(at, put(at.left, name, node), at.right)
                : balanced(at, at.left, put(at.right, name, node));
    }

    private static @Nullable Entry remove(@Nullable Entry at, String name) {
        if (at == null) {
            return null;
        }
        int order = V2Path.ORDER.compare(name, at.name);
        if (order < 0) {
            return balanced(at, remove(at.left, name), at.right);
        }
        if (order > 0) {
            return balanced(at, at.left, remove(at.right, name));
        }
        if (at.left == null || at.right == null) {
            return at.left == null ? at.right : at.left;
        }
        var next = first(at.right);
        return balanced(next, at.left, remove(at.right, next.name));
    }

    private static Entry first(Entry at) {
        var first = at;
        while (first.left != null) {
            first = first.left;
        }
        return first;
    }

    /** Joins two subtrees, whose heights differ by at most two, under the entry and rebalances. */
    private static Entry balanced(Entry at, @Nullable Entry left, @Nullable Entry right) {
        int balance = height(left) - height(right);
        if (balance > 1 && left != null) {
            var inner = left.right;
            return inner == null || height(left.left) >= height(inner)
                    ? join(left, left.left, join(at, inner, right))
                    : join(inner, join(left, left.left, inner.left), join(at, inner.right, right));
        }
        if (balance < -1 && right != null) {
            var inner = right.left;
            return inner == null || height(right.right) >= height(inner)
                    ? join(right, join(at, left, inner), right.right)
                    : join(inner, join(at, left, inner.left), join(right, inner.right, right.right));
        }
        return join(at, left, right);
    }

    private static Entry join(Entry at, @Nullable Entry left, @Nullable Entry right) {
        int height = Math.max(height(left), height(right)) + 1;
        return new Entry(at.name, at.node, left, right, height);
    }

    private static int height(@Nullable Entry entry) {
        return entry == null ? 0 : entry.height;
    }

    /** An in-order iterator with a stack of unvisited ancestors. */
    private static final class InOrder implements Iterator<Entry> {
        private final ArrayDeque<Entry> pending = new ArrayDeque<>();

        InOrder(@Nullable Entry root) {
            descend(root);
        }

        @Override
        public boolean hasNext() {
            return !pending.isEmpty();
        }

        @Override
        public Entry next() {
            if (pending.isEmpty()) {
                throw new NoSuchElementException();
            }
            var next = pending.pop();
            descend(next.right);
            return next;
        }

        private void descend(@Nullable Entry from) {
            for (var at = from; at != null; at = at.left) {
                pending.push(at);
            }
        }
    }
}

package turtlelab.node.state.v2.tree;

import java.util.function.BiConsumer;
import turtlelab.node.state.v2.V2Path;
import turtlelab.node.state.v2.tree.V2Node.Directory;
import turtlelab.node.state.v2.tree.V2Node.Stamps;

/** Path-copying updates of the tree: ancestors are copied, everything else is shared. */
final class V2TreeEditor {
    private V2TreeEditor() {}

    /**
     * The tree with this node at the path; missing parent directories are created.
     *
     * @param written receives those directories and the node
     */
    static Directory with(Directory root, String path, V2Node node, long index, BiConsumer<String, V2Node> written) {
        var names = V2Path.names(path);
        var parents = new Directory[names.length];
        parents[0] = root;
        for (int i = 1; i < names.length; i++) {
            if (parents[i - 1].children().get(names[i - 1]) instanceof Directory there) {
                parents[i] = there;
            } else {
                parents[i] = new Directory(V2Children.EMPTY, Stamps.createdAt(index, 0));
                written.accept(V2Path.upTo(names, i), parents[i]);
            }
        }
        written.accept(path, node);
        return rebuilt(parents, names, names.length - 1, node);
    }

    /** The tree without the path, which must be there. */
    static Directory without(Directory root, String path) {
        var names = V2Path.names(path);
        int last = names.length - 1;
        var parents = new Directory[names.length];
        parents[0] = root;
        for (int i = 1; i < names.length; i++) {
            if (!(parents[i - 1].children().get(names[i - 1]) instanceof Directory there)) {
                throw new IllegalStateException("no directory on the way to " + path);
            }
            parents[i] = there;
        }
        var parent = parents[last].with(parents[last].children().without(names[last]));
        return last == 0 ? parent : rebuilt(parents, names, last - 1, parent);
    }

    private static Directory rebuilt(Directory[] parents, String[] names, int from, V2Node node) {
        var child = node;
        for (int i = from; i > 0; i--) {
            child = parents[i].with(parents[i].children().with(names[i], child));
        }
        return parents[0].with(parents[0].children().with(names[0], child));
    }
}

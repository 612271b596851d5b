package turtlelab.node.state.v2.tree;

import turtlelab.node.state.v2.V2Path;
import turtlelab.node.state.v2.tree.V2Node.Directory;

/** The result of looking up a path. */
sealed interface V2Lookup {
    record Found(V2Node node) implements V2Lookup {}

    /** Nothing is there; {@code missing} is the first path on the way that does not exist. */
    record Missing(String missing) implements V2Lookup {}

    /** An ancestor of the path is a file. */
    record Blocked(String file) implements V2Lookup {}

    /** Walks from the root. */
    static V2Lookup find(Directory root, String path) {
        var names = V2Path.names(path);
        V2Node at = root;
        for (int i = 0; i < names.length; i++) {
            if (!(at instanceof Directory(var children, var _))) {
                return new Blocked(V2Path.upTo(names, i));
            }
            var child = children.get(names[i]);
            if (child == null) {
                return new Missing(V2Path.upTo(names, i + 1));
            }
            at = child;
        }
        return new Found(at);
    }
}

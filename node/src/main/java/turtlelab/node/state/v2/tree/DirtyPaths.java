package turtlelab.node.state.v2.tree;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The set of paths changed since the last save. Apply thread only. */
final class DirtyPaths {
    private final Set<String> paths = new LinkedHashSet<>();
    private boolean any;

    void changed(String path) {
        paths.add(path);
        any = true;
    }

    /** The index rose, though no path changed. */
    void indexAdvanced() {
        any = true;
    }

    boolean any() {
        return any;
    }

    /** Returns the paths and marks them as saved. */
    List<String> drain() {
        var taken = List.copyOf(paths);
        paths.clear();
        any = false;
        return taken;
    }
}

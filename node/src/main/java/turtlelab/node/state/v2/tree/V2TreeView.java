package turtlelab.node.state.v2.tree;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import turtlelab.node.state.v2.V2Action;
import turtlelab.node.state.v2.V2Code;
import turtlelab.node.state.v2.V2Counts;
import turtlelab.node.state.v2.V2Path;
import turtlelab.node.state.v2.V2Result;
import turtlelab.node.state.v2.V2View;
import turtlelab.node.state.v2.V2WatchFilter;
import turtlelab.node.state.v2.V2WatchResult;
import turtlelab.node.state.v2.tree.V2Node.Directory;
import turtlelab.node.state.v2.tree.V2Node.File;

/** An immutable view of the tree at one index. */
record V2TreeView(Directory root, long index, long nextExpirationMillis, V2Counts counts, V2History.View history)
        implements V2View {
    @Override
    public V2Result get(String path, boolean recursive, boolean sorted) {
        return switch (V2Lookup.find(root, path)) {
            case V2Lookup.Missing(var missing) -> new V2Result.Error(V2Code.KEY_NOT_FOUND, missing, index);
            case V2Lookup.Blocked(var file) -> new V2Result.Error(V2Code.NOT_A_DIRECTORY, file, index);
            case V2Lookup.Found(File file) -> getEvent(describe(path, file));
            case V2Lookup.Found(Directory directory) ->
                getEvent(node(path, directory, new Listing(path, directory, recursive)));
        };
    }

    @Override
    public V2WatchResult next(V2WatchFilter filter, long from) {
        return history.next(filter, from);
    }

    @Override
    public long hash() {
        return V2TreeHash.of(root, index);
    }

    /** A node as events show it: a directory without its children. */
    static V2Result.Node describe(String path, V2Node node) {
        return node(path, node, null);
    }

    private V2Result getEvent(V2Result.Node node) {
        return new V2Result.Event(V2Action.GET, node, null, false, index);
    }

    /** A directory's visible children, described as they are read, since they may fill the heap. */
    private static final class Listing extends AbstractList<V2Result.Node> {
        private final String path;
        private final Directory directory;
        private final boolean recursive;

        Listing(String path, Directory directory, boolean recursive) {
            this.path = path;
            this.directory = directory;
            this.recursive = recursive;
        }

        @Override
        public Stream<V2Result.Node> stream() {
            return StreamSupport.stream(directory.children().spliterator(), false)
                    .filter(child -> !V2Path.isHidden(child.name()))
                    .map(this::nodeOf);
        }

        @Override
        public Iterator<V2Result.Node> iterator() {
            return stream().iterator();
        }

        @Override
        public boolean isEmpty() {
            return !iterator().hasNext();
        }

        @Override
        public V2Result.Node get(int index) {
            return stream().skip(index).findFirst().orElseThrow(IndexOutOfBoundsException::new);
        }

        @Override
        public int size() {
            return Math.toIntExact(stream().count());
        }

        private V2Result.Node nodeOf(V2Children.Entry child) {
            var below = V2Path.child(path, child.name());
            return recursive && child.node() instanceof Directory inner
                    ? node(below, inner, new Listing(below, inner, true))
                    : describe(below, child.node());
        }
    }

    private static V2Result.Node node(String path, V2Node node, @Nullable List<V2Result.Node> nodes) {
        var stamps = node.stamps();
        return new V2Result.Node(
                path.equals(V2Path.ROOT) ? "" : path,
                node instanceof File(var value, var _) ? value : null,
                node.isDirectory(),
                stamps.expiresAtMillis(),
                nodes,
                stamps.modifiedIndex(),
                stamps.createdIndex());
    }
}

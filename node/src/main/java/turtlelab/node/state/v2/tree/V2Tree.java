package turtlelab.node.state.v2.tree;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.v2.V2Action;
import turtlelab.node.state.v2.V2Code;
import turtlelab.node.state.v2.V2Command;
import turtlelab.node.state.v2.V2Command.Condition;
import turtlelab.node.state.v2.V2Command.Content;
import turtlelab.node.state.v2.V2Counts;
import turtlelab.node.state.v2.V2Memory;
import turtlelab.node.state.v2.V2Path;
import turtlelab.node.state.v2.V2Result;
import turtlelab.node.state.v2.V2Result.Error;
import turtlelab.node.state.v2.V2Result.Event;
import turtlelab.node.state.v2.V2Store;
import turtlelab.node.state.v2.V2View;
import turtlelab.node.state.v2.tree.V2Lookup.Blocked;
import turtlelab.node.state.v2.tree.V2Lookup.Found;
import turtlelab.node.state.v2.tree.V2Lookup.Missing;
import turtlelab.node.state.v2.tree.V2Node.Directory;
import turtlelab.node.state.v2.tree.V2Node.File;
import turtlelab.node.state.v2.tree.V2Node.Stamps;

/**
 * The v2 key space: directories and files, with one index that each successful change increments.
 * Deterministic: the same commands in the same order give the same trees, results and hashes.
 *
 * <p>Nodes are immutable; a change copies the directories from the root to the node, so {@link
 * #view} is free and never changes. Only views may be used outside the apply thread.
 */
public final class V2Tree {
    /** The maximum key depth, which protects the stack. It is the only limit that etcd lacks. */
    public static final int MAX_LEVELS = 1000;

    /** The entry that holds the index; no path looks like it. */
    private static final Bytes INDEX = Bytes.utf8("index");

    private final V2Counts counts = new V2Counts();
    private final V2ExpiryQueue expiryQueue = new V2ExpiryQueue();
    private final DirtyPaths dirtyPaths = new DirtyPaths();
    private Directory root = new Directory(V2Children.EMPTY, Stamps.NONE);
    private V2History history = new V2History();
    private long index;
    private long nodeBytes;
    private long unsavedBytes;

    /**
     * Loads the last saved tree; empty stores give an empty tree.
     *
     * @param nodes the stored nodes
     * @param events the stored history
     */
    public static V2Tree load(V2Store nodes, V2Store events) {
        return load(nodes, events, _ -> {});
    }

    /** Does the same, and reports the heap use after each node. */
    public static V2Tree load(V2Store nodes, V2Store events, LongConsumer progress) {
        var tree = new V2Tree();
        nodes.forEach((key, value) -> {
            if (key.equals(INDEX)) {
                tree.index = Long.parseLong(value.utf8());
            } else {
                tree.place(key.utf8(), null, V2NodeCodec.decode(value));
            }
            progress.accept(tree.heapBytes());
        });
        tree.dirtyPaths.drain();
        tree.unsavedBytes = 0;
        tree.history = V2History.load(events, tree.index);
        return tree;
    }

    /** Applies or rejects a change. Events are returned; there are no callbacks. */
    public V2Result apply(V2Command command) {
        if (V2Path.names(command.path()).length > MAX_LEVELS) {
            return error(V2Code.INVALID_FIELD, "more than " + MAX_LEVELS + " levels");
        }
        var result = switch (command) {
            case V2Command.Set(var path, var content) -> set(path, content);
            case V2Command.Create(var path, var content) -> create(path, content);
            case V2Command.CreateInOrder(var path, var content) ->
                create(V2Path.child(path, "%020d".formatted(index + 1)), content);
            case V2Command.Update(var path, var content) -> update(path, content);
            case V2Command.CompareAndSwap(var path, var condition, var content) ->
                compareAndSwap(path, condition, content);
            case V2Command.Delete(var path, var dir, var recursive) -> delete(path, dir, recursive);
            case V2Command.CompareAndDelete(var path, var condition) -> compareAndDelete(path, condition);
            case V2Command.Expire(var _, var untilMillis) -> expire(untilMillis);
        };
        switch (result) {
            case Event event -> history.add(event);
            case V2Result.Expired(var events, var _) -> events.forEach(history::add);
            case Error _ -> {}
        }
        counts.count(command, result);
        return result;
    }

    /**
     * Counts a change that etcd keeps in this tree and we do not: of members and the cluster
     * version.
     */
    public void raiseIndex() {
        index++;
        dirtyPaths.indexAdvanced();
        history.skip();
    }

    /** The current tree, for readers on any thread. */
    public V2View view() {
        return new V2TreeView(root, index, expiryQueue.nextMillis(), counts.copy(), history.view());
    }

    /** The estimated heap use of the tree and its history. */
    public long heapBytes() {
        return nodeBytes + history.heapBytes();
    }

    /** About how many bytes the next {@link #save} writes. */
    public long unsavedBytes() {
        return unsavedBytes + history.unsavedBytes();
    }

    /** Writes the changes since the last call. Call before every commit. */
    public void save(V2Store nodes, V2Store events) {
        if (dirtyPaths.any()) {
            for (var path : dirtyPaths.drain()) {
                var key = Bytes.utf8(path);
                if (V2Lookup.find(root, path) instanceof Found(var node)) {
                    nodes.put(key, V2NodeCodec.encode(node));
                } else {
                    nodes.remove(key);
                }
            }
            nodes.put(INDEX, Bytes.utf8(Long.toString(index)));
            history.save(events);
            unsavedBytes = 0;
        }
    }

    private V2Result set(String path, Content content) {
        var lookup = V2Lookup.find(root, path);
        if (lookup instanceof Blocked(var file)) {
            return error(V2Code.NOT_A_DIRECTORY, file);
        }
        if (lookup instanceof Missing(var missing) && content.refresh()) {
            return error(V2Code.KEY_NOT_FOUND, missing);
        }
        if (path.equals(V2Path.ROOT)) {
            return error(V2Code.ROOT_READ_ONLY, path);
        }
        var before = lookup instanceof Found(var node) ? node : null;
        if (before instanceof Directory) {
            return error(V2Code.NOT_A_FILE, path);
        }
        return make(V2Action.SET, path, content, before);
    }

    private V2Result create(String path, Content content) {
        if (path.equals(V2Path.ROOT)) {
            return error(V2Code.ROOT_READ_ONLY, path);
        }
        return switch (V2Lookup.find(root, path)) {
            case Found _ -> error(V2Code.KEY_EXISTS, path);
            case Blocked(var file) -> error(V2Code.NOT_A_DIRECTORY, file);
            case Missing _ -> make(V2Action.CREATE, path, content, null);
        };
    }

    private V2Result make(V2Action action, String path, Content content, @Nullable V2Node before) {
        index++;
        var stamps = Stamps.createdAt(index, content.expiresAtMillis());
        V2Node made =
                content.dir() ? new Directory(V2Children.EMPTY, stamps) : new File(valueOf(content, before), stamps);
        place(path, before, made);
        return event(action, path, made, before, content.refresh());
    }

    private V2Result update(String path, Content content) {
        if (path.equals(V2Path.ROOT)) {
            return error(V2Code.ROOT_READ_ONLY, path);
        }
        return switch (V2Lookup.find(root, path)) {
            case Missing(var missing) -> error(V2Code.KEY_NOT_FOUND, missing);
            case Blocked(var file) -> error(V2Code.NOT_A_DIRECTORY, file);
            case Found(File file) -> rewrite(V2Action.UPDATE, path, file, content);
            case Found(Directory directory) -> updateDirectory(path, directory, content);
        };
    }

    /**
     * etcd returns the new index in its response, but leaves the directory's own index unchanged.
     */
    private V2Result updateDirectory(String path, Directory directory, Content content) {
        if (!content.value().isEmpty()) {
            return error(V2Code.NOT_A_FILE, path);
        }
        index++;
        var old = directory.stamps();
        var kept = new Stamps(old.modifiedIndex(), old.createdIndex(), content.expiresAtMillis());
        place(path, directory, new Directory(directory.children(), kept));
        var reported = new Stamps(index, old.createdIndex(), content.expiresAtMillis());
        var shown = new Directory(V2Children.EMPTY, reported);
        return event(V2Action.UPDATE, path, shown, directory, content.refresh());
    }

    private V2Result compareAndSwap(String path, Condition condition, Content content) {
        if (path.equals(V2Path.ROOT)) {
            return error(V2Code.ROOT_READ_ONLY, path);
        }
        return switch (V2Lookup.find(root, path)) {
            case Missing(var missing) -> error(V2Code.KEY_NOT_FOUND, missing);
            case Blocked(var file) -> error(V2Code.NOT_A_DIRECTORY, file);
            case Found(Directory _) -> error(V2Code.NOT_A_FILE, path);
            case Found(File file) -> {
                var mismatch = mismatch(condition, file);
                yield mismatch.isEmpty()
                        ? rewrite(V2Action.COMPARE_AND_SWAP, path, file, content)
                        : new V2Result.Error(V2Code.COMPARE_FAILED, mismatch, index);
            }
        };
    }

    private V2Result rewrite(V2Action action, String path, File before, Content content) {
        index++;
        var created = before.stamps().createdIndex();
        var stamps = new Stamps(index, created, content.expiresAtMillis());
        var after = new File(valueOf(content, before), stamps);
        place(path, before, after);
        return event(action, path, after, before, content.refresh());
    }

    private V2Result delete(String path, boolean dir, boolean recursive) {
        if (path.equals(V2Path.ROOT)) {
            return error(V2Code.ROOT_READ_ONLY, path);
        }
        return switch (V2Lookup.find(root, path)) {
            case Missing(var missing) -> error(V2Code.KEY_NOT_FOUND, missing);
            case Blocked(var file) -> error(V2Code.NOT_A_DIRECTORY, file);
            case Found(Directory _) when !dir && !recursive -> error(V2Code.NOT_A_FILE, path);
            case Found(Directory(var children, var _))
            when !recursive && !children.isEmpty() -> error(V2Code.DIRECTORY_NOT_EMPTY, path);
            case Found(var node) -> remove(V2Action.DELETE, path, node);
        };
    }

    private V2Result compareAndDelete(String path, Condition condition) {
        return switch (V2Lookup.find(root, path)) {
            case Missing(var missing) -> error(V2Code.KEY_NOT_FOUND, missing);
            case Blocked(var file) -> error(V2Code.NOT_A_DIRECTORY, file);
            case Found(Directory _) -> error(V2Code.NOT_A_FILE, path.equals(V2Path.ROOT) ? "" : path);
            case Found(File file) -> {
                var mismatch = mismatch(condition, file);
                yield mismatch.isEmpty()
                        ? remove(V2Action.COMPARE_AND_DELETE, path, file)
                        : new V2Result.Error(V2Code.COMPARE_FAILED, mismatch, index);
            }
        };
    }

    private V2Result expire(long untilMillis) {
        var events = new ArrayList<Event>();
        while (events.size() < V2Command.Expire.MAX_KEYS && expiryQueue.nextMillis() <= untilMillis) {
            var path = expiryQueue.nextPath();
            if (!(V2Lookup.find(root, path) instanceof Found(var node))) {
                throw new IllegalStateException("an expiration without a node: " + path);
            }
            events.add(remove(V2Action.EXPIRE, path, node));
        }
        return new V2Result.Expired(events, index);
    }

    private Event remove(V2Action action, String path, V2Node before) {
        index++;
        untrack(path, before);
        root = V2TreeEditor.without(root, path);
        var previous = V2TreeView.describe(path, before);
        var stamps = before.stamps();
        var gone = new V2Result.Node(path, null, before.isDirectory(), 0, null, index, stamps.createdIndex());
        return new Event(action, gone, previous, false, index);
    }

    /** Removes a subtree from the expiry queue and marks its paths as dirty. */
    private void untrack(String path, V2Node node) {
        var pending = new ArrayDeque<Branch>();
        pending.push(new Branch(path, node));
        while (!pending.isEmpty()) {
            var branch = pending.pop();
            expiryQueue.remove(branch.path, branch.node);
            dirtyPaths.changed(branch.path);
            nodeBytes -= bytesOf(branch.path, branch.node);
            if (branch.node instanceof Directory(var children, var _)) {
                for (var child : children) {
                    var below = V2Path.child(branch.path, child.name());
                    pending.push(new Branch(below, child.node()));
                }
            }
        }
    }

    private void place(String path, @Nullable V2Node before, V2Node after) {
        if (before != null) {
            expiryQueue.remove(path, before);
            nodeBytes -= bytesOf(path, before);
        }
        expiryQueue.add(path, after);
        root = V2TreeEditor.with(root, path, after, index, this::track);
    }

    private void track(String path, V2Node written) {
        long bytes = bytesOf(path, written);
        nodeBytes += bytes;
        unsavedBytes += bytes;
        dirtyPaths.changed(path);
    }

    private static long bytesOf(String path, V2Node node) {
        return V2Memory.ofNode(path, node instanceof File(var value, var _) ? value : "");
    }

    private Event event(V2Action action, String path, V2Node node, @Nullable V2Node before, boolean refresh) {
        var previous = before == null ? null : V2TreeView.describe(path, before);
        return new Event(action, V2TreeView.describe(path, node), previous, refresh, index);
    }

    private Error error(V2Code code, String cause) {
        return new Error(code, cause, index);
    }

    private static List<String> mismatch(Condition condition, File file) {
        return condition.mismatch(file.value(), file.stamps().modifiedIndex());
    }

    private static String valueOf(Content content, @Nullable V2Node before) {
        return content.refresh() && before instanceof File(var kept, var _) ? kept : content.value();
    }

    private record Branch(String path, V2Node node) {}
}

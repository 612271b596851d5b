package turtlelab.drivers.exec;

import java.nio.file.Path;

/**
 * An absolute path as a node sees it. Nodes run on Unix, so it always has slashes. It is not a {@link Path}, since a
 * node may have a machine of its own, and since Windows would rewrite it.
 */
public record NodePath(String text) {

    /** The path of a node that shares this host's files. */
    public static NodePath ofHost(Path path) {
        return new NodePath(path.toString());
    }

    /** The same file as a path of this host. The caller must know that the node shares the host's files. */
    public Path onHost() {
        return Path.of(text);
    }

    /** Whether this is a file of the host below that folder. */
    public boolean isBelow(Path folder) {
        return onHost().startsWith(folder);
    }

    public NodePath resolve(String relative) {
        return new NodePath(text + "/" + relative);
    }

    public NodePath resolveSibling(String name) {
        return new NodePath(text.substring(0, text.lastIndexOf('/') + 1) + name);
    }

    @Override
    public String toString() {
        return text;
    }
}

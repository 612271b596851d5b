package turtlelab.node.state.v2;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Estimates of the heap that the v2 tree takes. */
public final class V2Memory {
    /** A node with its entry in the directory and in the expiry queue. */
    private static final int NODE_BYTES = 256;

    private static final int MAX_LATIN1 = 0xff;

    private V2Memory() {}

    /** A node counts with its whole path, since saving or deleting it builds that. */
    public static long ofNode(String path, String value) {
        return NODE_BYTES + 2 * ofText(path) + ofText(value);
    }

    /**
     * An upper bound on what a command adds. For a new key, every parent directory may be new too.
     *
     * @param tree finds the node that a write would replace
     */
    public static long ofCommand(V2Command command, Function<String, Optional<V2Result.Node>> tree) {
        return switch (command) {
            case V2Command.Set(var path, var content) -> ofWrite(path, content, tree.apply(path));
            case V2Command.Create(var path, var content) -> ofWrite(path, content, tree.apply(path));
            case V2Command.CreateInOrder(var path, var content) -> ofWrite(path + "/", content, Optional.empty());
            case V2Command.Update(var path, var content) -> ofWrite(path, content, tree.apply(path));
            case V2Command.CompareAndSwap(var path, var _, var content) -> ofWrite(path, content, tree.apply(path));
            case V2Command.Delete _, V2Command.CompareAndDelete _, V2Command.Expire _ -> 0;
        };
    }

    /** Java stores a string in one byte per character if it is Latin-1, and otherwise in two. */
    public static long ofText(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > MAX_LATIN1) {
                return 2L * text.length();
            }
        }
        return text.length();
    }

    private static long ofWrite(String path, V2Command.Content content, Optional<V2Result.Node> replaced) {
        if (content.refresh()) {
            return 0;
        }
        if (replaced.isPresent()) {
            return Math.max(
                    0,
                    ofText(content.value())
                            - ofText(Objects.requireNonNullElse(replaced.get().value(), "")));
        }
        long bytes = ofNode(path, content.value());
        long width = ofText(path) / path.length();
        for (int end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1)) {
            bytes += NODE_BYTES + 2 * width * end;
        }
        return bytes;
    }
}

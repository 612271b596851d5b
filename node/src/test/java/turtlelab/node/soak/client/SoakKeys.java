package turtlelab.node.soak.client;

import java.util.Optional;
import turtlelab.node.soak.cluster.SoakKeyState;

/** Access to the v2 or v3 key space. Each call goes to any running member. */
interface SoakKeys {
    WriteResult put(String key, String value);

    WriteResult delete(String key);

    /** Puts it if the key is still as it was seen; refused when it is not. */
    WriteResult swap(String key, Optional<SoakKeyState> seen, String value);

    /** A linearizable read. */
    ReadResult get(String key);

    /** The result of a read. */
    sealed interface ReadResult {
        record Found(Optional<SoakKeyState> state) implements ReadResult {}

        record Failed(String why) implements ReadResult {}
    }
}

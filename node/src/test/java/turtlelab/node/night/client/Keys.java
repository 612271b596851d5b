package turtlelab.node.night.client;

import java.util.Optional;
import turtlelab.node.night.cluster.Held;

/**
 * Access to the v2 or v3 key space. Each call goes to any running member.
 */
interface Keys {
    Answer put(String key, String value);

    Answer delete(String key);

    /** Puts it if the key is still as it was seen; refused when it is not. */
    Answer swap(String key, Optional<Held> seen, String value);

    /** A linearizable read. */
    Seen get(String key);

    /**
 * The result of a read.
 */
    sealed interface Seen {
        record Found(Optional<Held> held) implements Seen {}

        record Nothing(String why) implements Seen {}
    }
}

package turtlelab.join.auto;

import java.time.Duration;
import java.util.List;

/**
 * An action that a leader performs to execute a step. Actions run in order until one fails.
 */
public sealed interface Call {
    /**
 * An atomic write, applied only if the deciding leader still leads in the same term and all conditions hold.
 */
    record Write(List<Note> notes, List<Unchanged> conditions) implements Call {
        public Write {
            notes = List.copyOf(notes);
            conditions = List.copyOf(conditions);
        }
    }

    /**
 * A condition that a key is unchanged.
 * @param modified its mod revision; 0 if the key does not exist
 */
    record Unchanged(String key, long modified) {}

    /**
 * A membership change, applied only if the deciding leader still leads in the same term.
 */
    record Change(Step step) implements Call {}

    /**
 * A leadership transfer.
 */
    record Transfer(Seat to) implements Call {}

    /**
 * A put or delete of one key.
 */
    sealed interface Note {
        String key();

        record Put(String key, String value) implements Note {}

        /**
 * A put under a lease with this TTL.
 */
        record PutFor(String key, String value, Duration time) implements Note {}

        record Delete(String key) implements Note {}
    }
}

package turtlelab.common.membership.auto;

import java.time.Duration;
import java.util.List;

/** An action that a leader performs to execute a step. Actions run in order until one fails. */
public sealed interface PlanAction {
    /**
     * An atomic write, applied only if the deciding leader still leads in the same term and all
     * conditions hold.
     */
    record Write(List<KeyOp> ops, List<Unchanged> conditions) implements PlanAction {
        public Write {
            ops = List.copyOf(ops);
            conditions = List.copyOf(conditions);
        }
    }

    /**
     * A condition that a key is unchanged.
     *
     * @param modified its mod revision; 0 if the key does not exist
     */
    record Unchanged(String key, long modified) {}

    /** A membership change, applied only if the deciding leader still leads in the same term. */
    record Change(ReconcileStep step) implements PlanAction {}

    /** A leadership transfer. */
    record Transfer(ObservedMember to) implements PlanAction {}

    /** A put or delete of one key. */
    sealed interface KeyOp {
        String key();

        record Put(String key, String value) implements KeyOp {}

        /** A put under a lease with this TTL. */
        record PutWithTtl(String key, String value, Duration ttl) implements KeyOp {}

        record Delete(String key) implements KeyOp {}
    }
}

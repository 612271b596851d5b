package turtlelab.node.state.mvcc;

import java.util.List;
import turtlelab.node.base.Bytes;

/** An operation of a v3 transaction; a {@link Range} on its own is a plain read. */
public sealed interface Operation {

    /**
     * Sets a key.
     *
     * @param lease 0 for none
     * @param prevKv whether the response includes the previous version
     * @param ignoreValue keep the current value
     * @param ignoreLease keep the current lease
     */
    record Put(Bytes key, Bytes value, long lease, boolean prevKv, boolean ignoreValue, boolean ignoreLease)
            implements Operation {}

    /** Deletes the keys of a range. */
    record Delete(KeyRange range, boolean prevKv) implements Operation {}

    /**
     * Reads the keys of a range as of a revision; all of etcd's options in {@link RangeOptions}.
     */
    record Range(KeyRange range, RangeOptions options) implements Operation {}

    /** Compares, then one of two branches; branches may hold transactions. */
    record Txn(List<Compare> compares, List<Operation> success, List<Operation> failure) implements Operation {
        public Txn {
            compares = List.copyOf(compares);
            success = List.copyOf(success);
            failure = List.copyOf(failure);
        }
    }
}

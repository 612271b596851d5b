package turtlelab.node.state.mvcc;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A result of a v3 operation. In nested results, {@code revision} is what etcd puts into the nested
 * response's header.
 */
public sealed interface KvResult {
    /** {@code previous} is null when not asked for or when there was none. */
    record Put(@Nullable KeyValue previous, long revision) implements KvResult {}

    record Deleted(long count, List<KeyValue> previous, long revision) implements KvResult {}

    /** {@code count} ignores limit and revision filters, as etcd's does. */
    record Ranged(List<KeyValue> keyValues, long count, boolean more, long revision) implements KvResult {}

    record TxnDone(boolean succeeded, List<KvResult> responses, long revision) implements KvResult {}
}

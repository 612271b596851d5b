package turtlelab.node.http.v2.keys;

import java.util.concurrent.atomic.LongAdder;
import turtlelab.node.state.v2.V2Result;

/** Counters of the v2 reads that this member served. Thread-safe. */
public final class ReadCounts {
    private final Count plain = new Count();
    private final Count recursive = new Count();

    /** Reads of one kind. */
    public static final class Count {
        private final LongAdder successes = new LongAdder();
        private final LongAdder failures = new LongAdder();

        private Count() {}

        public long successes() {
            return successes.sum();
        }

        public long failures() {
            return failures.sum();
        }

        public long total() {
            return successes() + failures();
        }
    }

    void count(V2Result result, boolean whole) {
        var count = whole ? recursive : plain;
        (result instanceof V2Result.Error ? count.failures : count.successes).increment();
    }

    /** Reads of one key or one directory level. */
    public Count plain() {
        return plain;
    }

    /** Reads of a whole subtree. */
    public Count recursive() {
        return recursive;
    }

    public long successes() {
        return plain.successes() + recursive.successes();
    }

    public long failures() {
        return plain.failures() + recursive.failures();
    }
}

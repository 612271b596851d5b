package turtlelab.node.soak.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;

/** The counts of all clients' write outcomes, and the violations they found. Thread-safe. */
final class WriteStats {
    private final LongAdder acknowledged = new LongAdder();
    private final LongAdder unknown = new LongAdder();
    private final ConcurrentLinkedQueue<String> violations = new ConcurrentLinkedQueue<>();

    WriteResult count(WriteResult result) {
        switch (result) {
            case WriteResult.Done _ -> acknowledged.increment();
            case WriteResult.Unknown _ -> unknown.increment();
            case WriteResult.Refused _ -> {}
        }
        return result;
    }

    void report(Optional<String> violation) {
        violation.ifPresent(violations::add);
    }

    List<String> violations() {
        return new ArrayList<>(violations);
    }

    long acknowledged() {
        return acknowledged.sum();
    }

    long unknown() {
        return unknown.sum();
    }
}

package turtlelab.node.night.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;

/**
 * The counts of all clients' write outcomes, and the violations they found. Thread-safe.
 */
final class Ledger {
    private final LongAdder acknowledged = new LongAdder();
    private final LongAdder unknown = new LongAdder();
    private final ConcurrentLinkedQueue<String> complaints = new ConcurrentLinkedQueue<>();

    Answer note(Answer answer) {
        switch (answer) {
            case Answer.Done _ -> acknowledged.increment();
            case Answer.Unknown _ -> unknown.increment();
            case Answer.Refused _ -> {}
        }
        return answer;
    }

    void complain(Optional<String> complaint) {
        complaint.ifPresent(complaints::add);
    }

    List<String> complaints() {
        return new ArrayList<>(complaints);
    }

    long acknowledged() {
        return acknowledged.sum();
    }

    long unknown() {
        return unknown.sum();
    }
}

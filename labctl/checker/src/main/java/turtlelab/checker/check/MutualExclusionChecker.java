package turtlelab.checker.check;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Counterexample;
import turtlelab.checker.result.Guarantee;

/**
 * A checker that a client that acquires the lock, or makes a fenced write, is first in the queue.
 */
final class MutualExclusionChecker {

    private final ViolationCollector collector = new ViolationCollector(Guarantee.LOCKS);
    private final RevisionModel model;

    /** The head of the queue at each revision where it may have changed. */
    private final NavigableMap<Long, RevisionModel.Entry> heads = new TreeMap<>();

    private final Map<String, Integer> grants = new HashMap<>();
    private Optional<Counterexample> fenced = Optional.empty();

    /** Requires a complete model. */
    MutualExclusionChecker(RevisionModel model) {
        this.model = model;
        var queue = new LinkedHashMap<String, RevisionModel.Entry>();
        for (var entry : model.entries()) {
            var key = entry.change.key();
            if (key.startsWith(OpRequest.LOCK)) {
                if (entry.change.deletes()) {
                    queue.remove(key);
                } else {
                    queue.putIfAbsent(key, entry);
                }
                heads.put(
                        entry.revision(), queue.isEmpty() ? entry : queue.firstEntry().getValue());
            }
        }
    }

    void accept(HistoryLine.Operation operation, int line) {
        var reply = operation.reply();
        if (!reply.succeeded() || reply.revision() > model.lastRevision()) {
            return;
        }
        if (operation.request().verb() == OpRequest.Type.LOCK) {
            var key = OpRequest.lockKey(operation.request().lease());
            collector.countCase();
            grants.put(key, line);
            checkFirst(key, reply.revision(), line);
        }
        for (var guard : operation.request().guards()) {
            var grant = grants.get(guard.key());
            if (grant != null && reply.wrote()) {
                checkFirst(guard.key(), reply.revision(), line);
            } else if (grant != null && fenced.isEmpty()) {
                fenced = Optional.of(fenced(guard.key(), grant, line));
            }
        }
    }

    /** A client whose lease expired before the response holds nothing; fencing covers that case. */
    private void checkFirst(String key, long revision, int line) {
        var first = heads.floorEntry(revision);
        if (first == null || model.last(key, revision).isEmpty()) {
            collector.violation(
                    "%s acquired the lock without a key in its queue.".formatted(key), line);
            return;
        }
        var holder = first.getValue().change.key();
        if (!holder.equals(key) && model.live(key, revision).isPresent()) {
            collector.violation(
                    "At revision %d %s had the lock, while %s still held it."
                            .formatted(revision, key, holder),
                    grants.getOrDefault(holder, first.getValue().line),
                    line);
        }
    }

    private Counterexample fenced(String key, int grant, int line) {
        int loss = model.last(key, Long.MAX_VALUE).map(it -> it.line).orElse(grant);
        return new Counterexample(
                "A client believed that it held the lock, but its lease had expired. Only the"
                        + " fencing token, a comparison on the lock's key, stopped its write.",
                List.of(grant, loss, line));
    }

    CheckResult result(Consumer<Counterexample> onAllowed) {
        fenced.ifPresent(onAllowed);
        return collector.result("holders");
    }
}

package turtlelab.judge.rule;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import turtlelab.judge.history.Line;
import turtlelab.judge.history.Request;
import turtlelab.judge.verdict.Exhibit;
import turtlelab.judge.verdict.Promise;
import turtlelab.judge.verdict.Ruling;

/**
 * A checker that a client that acquires the lock, or makes a fenced write, is first in the queue.
 */
final class LockRule {

    private final Docket docket = new Docket(Promise.LOCKS);
    private final Ledger ledger;

    /**
 * The head of the queue at each revision where it may have changed.
 */
    private final NavigableMap<Long, Ledger.Entry> firsts = new TreeMap<>();

    private final Map<String, Integer> grants = new HashMap<>();
    private Optional<Exhibit> fenced = Optional.empty();

    /**
 * Requires a complete model.
 */
    LockRule(Ledger ledger) {
        this.ledger = ledger;
        var queue = new LinkedHashMap<String, Ledger.Entry>();
        for (var entry : ledger.entries()) {
            var key = entry.change.key();
            if (key.startsWith(Request.LOCK)) {
                if (entry.change.deletes()) {
                    queue.remove(key);
                } else {
                    queue.putIfAbsent(key, entry);
                }
                firsts.put(
                        entry.revision(), queue.isEmpty() ? entry : queue.firstEntry().getValue());
            }
        }
    }

    void take(Line.Operation operation, int line) {
        var reply = operation.reply();
        if (!reply.answered() || reply.revision() > ledger.horizon()) {
            return;
        }
        if (operation.request().verb() == Request.Verb.LOCK) {
            var key = Request.lockKey(operation.request().lease());
            docket.tried();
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

    /**
 * A client whose lease expired before the response holds nothing; fencing covers that case.
 */
    private void checkFirst(String key, long revision, int line) {
        var first = firsts.floorEntry(revision);
        if (first == null || ledger.last(key, revision).isEmpty()) {
            docket.broken("%s acquired the lock without a key in its queue.".formatted(key), line);
            return;
        }
        var holder = first.getValue().change.key();
        if (!holder.equals(key) && ledger.living(key, revision).isPresent()) {
            docket.broken(
                    "At revision %d %s had the lock, while %s still held it."
                            .formatted(revision, key, holder),
                    grants.getOrDefault(holder, first.getValue().line),
                    line);
        }
    }

    private Exhibit fenced(String key, int grant, int line) {
        int loss = ledger.last(key, Long.MAX_VALUE).map(it -> it.line).orElse(grant);
        return new Exhibit(
                "A client believed that it held the lock, but its lease had expired. Only the fencing token, a comparison on the lock's key, stopped its write.",
                List.of(grant, loss, line));
    }

    Ruling ruling(Consumer<Exhibit> surprise) {
        fenced.ifPresent(surprise);
        return docket.ruling("holders");
    }
}

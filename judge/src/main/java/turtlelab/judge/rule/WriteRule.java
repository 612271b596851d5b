package turtlelab.judge.rule;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import turtlelab.judge.history.Line;
import turtlelab.judge.history.Reply;
import turtlelab.judge.history.Request;
import turtlelab.judge.verdict.Promise;
import turtlelab.judge.verdict.Ruling;

/**
 * A checker that every acknowledged write is in the revision model, and every other change has a matching request. Values are unique, so the model also resolves puts of unknown outcome.
 */
final class WriteRule {

    private final Docket docket = new Docket(Promise.WRITES);
    private final Map<Request.Write, Deque<Unanswered>> unanswered = new HashMap<>();
    private final Ledger ledger;

    private record Unanswered(Line.Operation operation, int line) {}

    /**
 * An operation of unknown outcome that took effect.
 */
    record Found(Line.Operation operation, int line, long revision) {}

    WriteRule(Ledger ledger) {
        this.ledger = ledger;
    }

    void take(Line.Operation operation, int line) {
        var reply = operation.reply();
        if (reply.wrote() && reply.revision() <= ledger.horizon()) {
            claim(operation.request(), reply.revision(), line);
        } else if (!reply.answered()) {
            for (var write : operation.request().writes()) {
                if (!write.deletes() || reply.outcome() == Reply.Outcome.UNKNOWN) {
                    unanswered
                            .computeIfAbsent(write, _ -> new ArrayDeque<>(1))
                            .add(new Unanswered(operation, line));
                }
            }
        }
    }

    private void claim(Request request, long revision, int line) {
        docket.tried();
        var made = ledger.madeBy(revision);
        var writes = made.stream().map(WriteRule::write).toList();
        if (!writes.equals(request.writes())) {
            docket.broken(
                    "A write is lost: revision %d should be %s, but is %s."
                            .formatted(
                                    revision,
                                    request.writes(),
                                    made.isEmpty() ? "unknown to all watches" : writes),
                    line,
                    made.isEmpty() ? 0 : made.getFirst().line);
        } else if (made.stream().anyMatch(it -> it.author != 0)) {
            docket.broken(
                    "Two writes were acknowledged with revision %d.".formatted(revision),
                    made.getFirst().author,
                    line);
        } else {
            made.forEach(it -> it.author = line);
        }
    }

    /**
 * Matches unacknowledged changes to requests. Call it after the last operation.
 */
    List<Found> settle() {
        var found = new ArrayList<Found>();
        for (var entry : ledger.entries()) {
            if (entry.author == 0 && !isByTheCluster(entry)) {
                explain(entry, found);
            }
        }
        return found;
    }

    private void explain(Ledger.Entry entry, List<Found> found) {
        var author = unanswered.getOrDefault(write(entry), new ArrayDeque<>()).poll();
        if (author == null) {
            docket.broken(
                    "No request is left to explain that %s.".formatted(entry.change), entry.line);
        } else if (author.operation().reply().outcome() == Reply.Outcome.FAILED) {
            docket.broken(
                    "A write was reported as failed, but %s.".formatted(entry.change),
                    author.line(),
                    entry.line);
        } else {
            claim(author.operation().request(), entry.revision(), author.line());
            if (!entry.change.deletes()) { // deletes are indistinguishable from each other
                found.add(new Found(author.operation(), author.line(), entry.revision()));
            }
        }
    }

    private boolean isByTheCluster(Ledger.Entry entry) {
        return entry.change.key().startsWith(Request.LOCK)
                || (entry.change.deletes() && ledger.leaseBefore(entry) != 0);
    }

    private static Request.Write write(Ledger.Entry entry) {
        return new Request.Write(entry.change.key(), entry.change.value());
    }

    Ruling ruling() {
        return docket.ruling("writes");
    }
}

package turtlelab.judge.rule;

import java.util.ArrayList;
import java.util.stream.Stream;
import turtlelab.judge.history.Line;
import turtlelab.judge.history.Reply;
import turtlelab.judge.history.Request;
import turtlelab.judge.verdict.Promise;
import turtlelab.judge.verdict.Ruling;

/**
 * A checker that compares each response with the store's state at the reported revision.
 */
final class AnswerRule {

    private final Docket docket = new Docket(Promise.ANSWERS);
    private final Ledger ledger;

    AnswerRule(Ledger ledger) {
        this.ledger = ledger;
    }

    /**
 * Checks a successful operation.
 */
    void take(Line.Operation operation, int line) {
        var reply = operation.reply();
        if (reply.revision() > ledger.horizon()) {
            docket.doubted("no watch reached the revision of the last responses");
            return;
        }
        docket.tried();
        long before = reply.wrote() ? reply.revision() - 1 : reply.revision();
        checkReads(operation, before, line);
        checkDecision(operation.request(), reply.wrote(), before, line);
    }

    private void checkReads(Line.Operation operation, long revision, int line) {
        var truth = new ArrayList<Reply.Pair>();
        for (var read : operation.request().reads()) {
            for (var key : ledger.keys(read)) {
                ledger.living(key, revision)
                        .ifPresent(
                                it ->
                                        truth.add(
                                                new Reply.Pair(
                                                        key, it.change.value(), it.revision())));
            }
        }
        var seen = operation.reply().seen();
        if (!truth.equals(seen)) {
            var missed = truth.stream().filter(it -> !seen.contains(it));
            var wrong =
                    Stream.concat(missed, seen.stream().filter(it -> !truth.contains(it)))
                            .findFirst();
            docket.broken(
                    "At revision %d the store had %s, but a read returned %s."
                            .formatted(revision, truth, seen),
                    wrong.map(it -> lineOf(it.key(), revision)).orElse(0),
                    line);
        }
    }

    /**
 * Checks whether the request had to write, given the state at this revision.
 */
    void checkDecision(Request request, boolean wrote, long revision, int line) {
        boolean due =
                request.guards().stream()
                                .allMatch(it -> changed(it.key(), revision) == it.revision())
                        && request.writes().stream()
                                .anyMatch(it -> !it.deletes() || changed(it.key(), revision) != 0);
        if (due != wrote) {
            int other =
                    request.guards().isEmpty()
                            ? 0
                            : lineOf(request.guards().getFirst().key(), revision);
            docket.broken(
                    "After revision %d '%s' %s."
                            .formatted(
                                    revision,
                                    request,
                                    due
                                            ? "should have written, but did not"
                                            : "should not have written, but did"),
                    other,
                    line);
        }
    }

    private long changed(String key, long revision) {
        return ledger.living(key, revision).map(Ledger.Entry::revision).orElse(0L);
    }

    private int lineOf(String key, long revision) {
        return ledger.last(key, revision).map(it -> it.line).orElse(0);
    }

    Ruling ruling() {
        return docket.ruling("responses");
    }
}

package turtlelab.judge.stage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.ObjIntConsumer;
import turtlelab.judge.history.ObservedChange;
import turtlelab.judge.history.History;
import turtlelab.judge.history.HistoryLine;
import turtlelab.judge.history.OpReply;
import turtlelab.judge.history.OpRequest;
import turtlelab.judge.rule.Checker;
import turtlelab.judge.verdict.Guarantee;
import turtlelab.judge.verdict.CheckResult;
import turtlelab.judge.verdict.Validity;
import turtlelab.judge.verdict.CheckVerdict;

/**
 * A builder of histories for the members a and b. Events are sequential, a millisecond each.
 */
public final class HistoryBuilder implements History {

    public static final long MILLI = 1_000_000;

    public final List<HistoryLine> lines =
            new ArrayList<>(List.of(new HistoryLine.Begin(1, "A story", List.of("a", "b"), 2000 * MILLI)));
    private final Map<String, Long> versions = new HashMap<>();
    private long now;

    public HistoryBuilder() {
        then(at -> new HistoryLine.Hash("a", at, 0, 9, 7)).then(at -> new HistoryLine.Hash("b", at, 0, 9, 7));
    }

    public HistoryBuilder then(LongFunction<HistoryLine> line) {
        lines.add(line.apply(now));
        return after(1);
    }

    public HistoryBuilder after(long millis) {
        now += millis * MILLI;
        return this;
    }

    public HistoryBuilder operation(OpRequest request, OpReply reply) {
        return then(at -> new HistoryLine.Operation(1, "a", at, at + MILLI / 2, request, reply));
    }

    /**
 * A put that is acknowledged, and delivered by both watches.
 */
    public HistoryBuilder put(long revision, String key, String value) {
        return operation(OpRequest.put(key, value, 0), OpReply.at(revision, true, List.of()))
                .watched(revision, key, value, 0);
    }

    /** A read that finds what this revision has put. */
    public HistoryBuilder got(long revision, String key, String value) {
        return operation(OpRequest.get(key), found(revision, key, value));
    }

    public static OpReply found(long revision, String key, String value) {
        return OpReply.at(revision, false, List.of(new OpReply.Pair(key, value, revision)));
    }

    public HistoryBuilder watched(long revision, String key, String value, long lease) {
        return both(new ObservedChange(revision, key, value, versions.merge(key, 1L, Long::sum), lease));
    }

    public HistoryBuilder deleted(long revision, String key) {
        versions.remove(key);
        return both(new ObservedChange(revision, key, "", 0, 0));
    }

    public HistoryBuilder both(ObservedChange... changes) {
        return delivered("a", changes).delivered("b", changes);
    }

    public HistoryBuilder delivered(String member, ObservedChange... changes) {
        return then(at -> new HistoryLine.Events(member, at, List.of(changes)));
    }

    public CheckVerdict verdict() {
        try {
            return Checker.check(this);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<Guarantee> violated() {
        return verdict().results().stream()
                .filter(it -> it.validity() == Validity.BROKEN)
                .map(CheckResult::guarantee)
                .toList();
    }

    @Override
    public void read(LineFilter filter, ObjIntConsumer<HistoryLine> reader) {
        for (int i = 0; i < lines.size(); i++) {
            if (filter.accepts(i + 1, lines.get(i) instanceof HistoryLine.Operation)) {
                reader.accept(lines.get(i), i + 1);
            }
        }
    }
}

package turtlelab.judge.stage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.ObjIntConsumer;
import turtlelab.judge.history.Change;
import turtlelab.judge.history.History;
import turtlelab.judge.history.Line;
import turtlelab.judge.history.Reply;
import turtlelab.judge.history.Request;
import turtlelab.judge.rule.Judge;
import turtlelab.judge.verdict.Promise;
import turtlelab.judge.verdict.Ruling;
import turtlelab.judge.verdict.Standing;
import turtlelab.judge.verdict.Verdict;

/**
 * A builder of histories for the members a and b. Events are sequential, a millisecond each.
 */
public final class Story implements History {

    public static final long MILLI = 1_000_000;

    public final List<Line> lines =
            new ArrayList<>(List.of(new Line.Begin(1, "A story", List.of("a", "b"), 2000 * MILLI)));
    private final Map<String, Long> versions = new HashMap<>();
    private long now;

    public Story() {
        then(at -> new Line.Hash("a", at, 0, 9, 7)).then(at -> new Line.Hash("b", at, 0, 9, 7));
    }

    public Story then(LongFunction<Line> line) {
        lines.add(line.apply(now));
        return after(1);
    }

    public Story after(long millis) {
        now += millis * MILLI;
        return this;
    }

    public Story asked(Request request, Reply reply) {
        return then(at -> new Line.Operation(1, "a", at, at + MILLI / 2, request, reply));
    }

    /**
 * A put that is acknowledged, and delivered by both watches.
 */
    public Story put(long revision, String key, String value) {
        return asked(Request.put(key, value, 0), Reply.at(revision, true, List.of()))
                .watched(revision, key, value, 0);
    }

    /** A read that finds what this revision has put. */
    public Story got(long revision, String key, String value) {
        return asked(Request.get(key), found(revision, key, value));
    }

    public static Reply found(long revision, String key, String value) {
        return Reply.at(revision, false, List.of(new Reply.Pair(key, value, revision)));
    }

    public Story watched(long revision, String key, String value, long lease) {
        return both(new Change(revision, key, value, versions.merge(key, 1L, Long::sum), lease));
    }

    public Story gone(long revision, String key) {
        versions.remove(key);
        return both(new Change(revision, key, "", 0, 0));
    }

    public Story both(Change... changes) {
        return told("a", changes).told("b", changes);
    }

    public Story told(String member, Change... changes) {
        return then(at -> new Line.Events(member, at, List.of(changes)));
    }

    public Verdict verdict() {
        try {
            return Judge.verdictOn(this);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<Promise> broken() {
        return verdict().rulings().stream()
                .filter(it -> it.standing() == Standing.BROKEN)
                .map(Ruling::promise)
                .toList();
    }

    @Override
    public void read(Wanted wanted, ObjIntConsumer<Line> reader) {
        for (int i = 0; i < lines.size(); i++) {
            if (wanted.is(i + 1, lines.get(i) instanceof Line.Operation)) {
                reader.accept(lines.get(i), i + 1);
            }
        }
    }
}

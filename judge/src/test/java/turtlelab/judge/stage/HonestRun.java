package turtlelab.judge.stage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import turtlelab.judge.history.Change;
import turtlelab.judge.history.Line;
import turtlelab.judge.history.Reply;
import turtlelab.judge.history.Request;

/**
 * A simulation of a correct store whose clients' requests overlap and sometimes time out.
 */
public final class HonestRun {

    private static final List<String> MEMBERS = List.of("turtle1", "turtle2", "turtle3");
    private static final long STEP = 100_000;

    private final Map<String, Change> store = new TreeMap<>();
    private final SplittableRandom chance;
    private final Consumer<Line> history;
    private long revision = 1;
    private long now = 10 * STEP;

    public HonestRun(long seed, Consumer<Line> history) {
        this.chance = new SplittableRandom(seed);
        this.history = history;
    }

    public void play(int operations) {
        history.accept(new Line.Begin(1, "An honest run", MEMBERS, STEP));
        for (int i = 0; i < operations; i++) {
            now += STEP;
            var request = request("v" + i);
            int luck = chance.nextInt(50);
            var reply =
                    luck == 0
                            ? Reply.none(Reply.Outcome.FAILED, "refused")
                            : luck == 1 ? unknown() : apply(request);
            history.accept(
                    new Line.Operation(
                            i % 20,
                            MEMBERS.get(i % 3),
                            now - chance.nextLong(9 * STEP),
                            now + chance.nextLong(9 * STEP),
                            request,
                            luck == 2 ? unknown() : reply));
        }
        MEMBERS.forEach(it -> history.accept(new Line.Hash(it, now, 0, revision, 1)));
        history.accept(new Line.End(now, ""));
    }

    private static Reply unknown() {
        return Reply.none(Reply.Outcome.UNKNOWN, "no answer");
    }

    private Request request(String value) {
        var key = "k/" + chance.nextInt(7);
        return switch (chance.nextInt(10)) {
            case 0 -> Request.delete(key);
            case 1 -> Request.get("k/");
            case 2, 3 -> Request.put(key, value, 0);
            case 4, 5, 6 ->
                    Request.txn(
                            new Request.Guard(key, changed(key) + chance.nextInt(2)),
                            List.of("k/7"),
                            new Request.Write(key, value),
                            new Request.Write("k/7", value));
            default -> Request.get(key);
        };
    }

    private long changed(String key) {
        return Optional.ofNullable(store.get(key)).map(Change::revision).orElse(0L);
    }

    private Reply apply(Request request) {
        var seen =
                store.values().stream()
                        .filter(it -> request.reads().stream().anyMatch(it.key()::startsWith))
                        .map(it -> new Reply.Pair(it.key(), it.value(), it.revision()))
                        .toList();
        var changes = new ArrayList<Change>();
        if (request.guards().stream().allMatch(it -> changed(it.key()) == it.revision())) {
            request.writes().forEach(it -> write(it, changes));
        }
        if (!changes.isEmpty()) {
            revision++;
            MEMBERS.forEach(it -> history.accept(new Line.Events(it, now, changes)));
        }
        return Reply.at(revision, !changes.isEmpty(), seen);
    }

    private void write(Request.Write write, List<Change> changes) {
        var old = store.remove(write.key());
        if (!write.deletes()) {
            changes.add(
                    new Change(
                            revision + 1,
                            write.key(),
                            write.value(),
                            old == null ? 1 : old.version() + 1,
                            0));
            store.put(write.key(), changes.getLast());
        } else if (old != null) {
            changes.add(new Change(revision + 1, write.key(), "", 0, 0));
        }
    }
}

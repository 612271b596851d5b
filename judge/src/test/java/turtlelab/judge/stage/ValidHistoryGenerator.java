package turtlelab.judge.stage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import turtlelab.judge.history.ObservedChange;
import turtlelab.judge.history.HistoryLine;
import turtlelab.judge.history.OpReply;
import turtlelab.judge.history.OpRequest;

/**
 * A simulation of a correct store whose clients' requests overlap and sometimes time out.
 */
public final class ValidHistoryGenerator {

    private static final List<String> MEMBERS = List.of("turtle1", "turtle2", "turtle3");
    private static final long STEP = 100_000;

    private final Map<String, ObservedChange> store = new TreeMap<>();
    private final SplittableRandom random;
    private final Consumer<HistoryLine> history;
    private long revision = 1;
    private long now = 10 * STEP;

    public ValidHistoryGenerator(long seed, Consumer<HistoryLine> history) {
        this.random = new SplittableRandom(seed);
        this.history = history;
    }

    public void generate(int operations) {
        history.accept(new HistoryLine.Begin(1, "An honest run", MEMBERS, STEP));
        for (int i = 0; i < operations; i++) {
            now += STEP;
            var request = request("v" + i);
            int luck = random.nextInt(50);
            var reply =
                    luck == 0
                            ? OpReply.error(OpReply.Outcome.FAILED, "refused")
                            : luck == 1 ? unknown() : apply(request);
            history.accept(
                    new HistoryLine.Operation(
                            i % 20,
                            MEMBERS.get(i % 3),
                            now - random.nextLong(9 * STEP),
                            now + random.nextLong(9 * STEP),
                            request,
                            luck == 2 ? unknown() : reply));
        }
        MEMBERS.forEach(it -> history.accept(new HistoryLine.Hash(it, now, 0, revision, 1)));
        history.accept(new HistoryLine.End(now, ""));
    }

    private static OpReply unknown() {
        return OpReply.error(OpReply.Outcome.UNKNOWN, "no answer");
    }

    private OpRequest request(String value) {
        var key = "k/" + random.nextInt(7);
        return switch (random.nextInt(10)) {
            case 0 -> OpRequest.delete(key);
            case 1 -> OpRequest.get("k/");
            case 2, 3 -> OpRequest.put(key, value, 0);
            case 4, 5, 6 ->
                    OpRequest.txn(
                            new OpRequest.Guard(key, modRevision(key) + random.nextInt(2)),
                            List.of("k/7"),
                            new OpRequest.Write(key, value),
                            new OpRequest.Write("k/7", value));
            default -> OpRequest.get(key);
        };
    }

    private long modRevision(String key) {
        return Optional.ofNullable(store.get(key)).map(ObservedChange::revision).orElse(0L);
    }

    private OpReply apply(OpRequest request) {
        var seen =
                store.values().stream()
                        .filter(it -> request.reads().stream().anyMatch(it.key()::startsWith))
                        .map(it -> new OpReply.Pair(it.key(), it.value(), it.revision()))
                        .toList();
        var changes = new ArrayList<ObservedChange>();
        if (request.guards().stream().allMatch(it -> modRevision(it.key()) == it.revision())) {
            request.writes().forEach(it -> write(it, changes));
        }
        if (!changes.isEmpty()) {
            revision++;
            MEMBERS.forEach(it -> history.accept(new HistoryLine.Events(it, now, changes)));
        }
        return OpReply.at(revision, !changes.isEmpty(), seen);
    }

    private void write(OpRequest.Write write, List<ObservedChange> changes) {
        var old = store.remove(write.key());
        if (!write.deletes()) {
            changes.add(
                    new ObservedChange(
                            revision + 1,
                            write.key(),
                            write.value(),
                            old == null ? 1 : old.version() + 1,
                            0));
            store.put(write.key(), changes.getLast());
        } else if (old != null) {
            changes.add(new ObservedChange(revision + 1, write.key(), "", 0, 0));
        }
    }
}

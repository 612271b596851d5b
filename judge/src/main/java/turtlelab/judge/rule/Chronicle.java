package turtlelab.judge.rule;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import turtlelab.judge.history.Line;
import turtlelab.judge.verdict.Course;
import turtlelab.judge.verdict.Course.Stretch;

/**
 * A builder of a run's timeline: faults, leaders, and periods of successful writes.
 */
final class Chronicle {

    private static final long SLOT = 100_000_000;

    private final List<Line.Struck> struck = new ArrayList<>();
    private final Map<Integer, Long> healed = new HashMap<>();
    private final List<Line.Leader> leaders = new ArrayList<>();
    private final BitSet writing = new BitSet();
    private final BitSet troubled = new BitSet();
    private String title = "";
    private long length;
    private long operations;
    private long unanswered;

    void take(Line line) {
        switch (line) {
            case Line.Begin begin -> title = begin.title();
            case Line.Struck fault -> struck.add(fault);
            case Line.Healed fault -> healed.put(fault.fault(), fault.at());
            case Line.Leader leader -> {
                if (!leaders.isEmpty()) {
                    troubled.set(slot(leader.at()));
                }
                leaders.add(leader);
            }
            case Line.Operation operation -> count(operation);
            default -> {}
        }
    }

    private void count(Line.Operation operation) {
        operations++;
        length = Math.max(length, operation.until());
        if (operation.reply().wrote()) {
            writing.set(slot(operation.until()));
        } else if (!operation.reply().answered()) {
            unanswered++;
            if (operation.request().lease()
                    == 0) { // lease and lock calls fail without faults too
                troubled.set(slot(operation.until()));
            }
        }
    }

    /**
 * Whether an election or an unsuccessful request occurred while a fault was active.
 */
    boolean isBitten() {
        return faults().stream()
                .anyMatch(it -> !troubled.get(slot(it.from()), slot(it.to()) + 1).isEmpty());
    }

    Course course() {
        return new Course(title, length, faults(), reigns(), writing(), operations, unanswered);
    }

    private List<Stretch> faults() {
        return struck.stream()
                .map(
                        it ->
                                new Stretch(
                                        it.words(),
                                        it.at(),
                                        Math.max(it.at(), healed.getOrDefault(it.fault(), length))))
                .toList();
    }

    private List<Stretch> reigns() {
        var reigns = new ArrayList<Stretch>();
        for (int i = 0; i < leaders.size(); i++) {
            long end = i + 1 < leaders.size() ? leaders.get(i + 1).at() : length;
            reigns.add(new Stretch(leaders.get(i).member(), leaders.get(i).at(), end));
        }
        return reigns;
    }

    private List<Stretch> writing() {
        var stretches = new ArrayList<Stretch>();
        for (int from = writing.nextSetBit(0); from >= 0; ) {
            int to = writing.nextClearBit(from);
            stretches.add(new Stretch("writes", from * SLOT, to * SLOT));
            from = writing.nextSetBit(to);
        }
        return stretches;
    }

    private static int slot(long at) {
        return Math.clamp(at / SLOT, 0, 1 << 24);
    }
}

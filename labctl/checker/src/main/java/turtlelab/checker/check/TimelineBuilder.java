package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.result.RunTimeline;
import turtlelab.checker.result.RunTimeline.Interval;

/** A builder of a run's timeline: faults, leaders, and periods of successful writes. */
final class TimelineBuilder {

    private static final long SLOT_NANOS = 100_000_000;

    private final List<HistoryLine.Injected> injected = new ArrayList<>();
    private final Map<Integer, Long> healed = new HashMap<>();
    private final List<HistoryLine.Leader> leaders = new ArrayList<>();
    private final BitSet writing = new BitSet();
    private final BitSet disrupted = new BitSet();
    private String title = "";
    private long length;
    private long operations;
    private long unsuccessful;

    void accept(HistoryLine line) {
        switch (line) {
            case HistoryLine.Begin begin -> title = begin.title();
            case HistoryLine.Injected fault -> injected.add(fault);
            case HistoryLine.Healed fault -> healed.put(fault.fault(), fault.at());
            case HistoryLine.Leader leader -> {
                if (!leaders.isEmpty()) {
                    disrupted.set(slot(leader.at()));
                }
                leaders.add(leader);
            }
            case HistoryLine.Operation operation -> count(operation);
            default -> {}
        }
    }

    private void count(HistoryLine.Operation operation) {
        operations++;
        length = Math.max(length, operation.until());
        if (operation.reply().wrote()) {
            writing.set(slot(operation.until()));
        } else if (!operation.reply().succeeded()) {
            unsuccessful++;
            if (operation.request().lease() == 0) { // lease and lock calls fail without faults too
                disrupted.set(slot(operation.until()));
            }
        }
    }

    /** Whether an election or an unsuccessful request occurred while a fault was active. */
    boolean faultsHadEffect() {
        return faults().stream()
                .anyMatch(it -> !disrupted.get(slot(it.from()), slot(it.to()) + 1).isEmpty());
    }

    RunTimeline build() {
        return new RunTimeline(
                title, length, faults(), leaderTerms(), writing(), operations, unsuccessful);
    }

    private List<Interval> faults() {
        return injected.stream()
                .map(
                        it ->
                                new Interval(
                                        it.words(),
                                        it.at(),
                                        Math.max(it.at(), healed.getOrDefault(it.fault(), length))))
                .toList();
    }

    private List<Interval> leaderTerms() {
        var leaderTerms = new ArrayList<Interval>();
        for (int i = 0; i < leaders.size(); i++) {
            long end = i + 1 < leaders.size() ? leaders.get(i + 1).at() : length;
            leaderTerms.add(new Interval(leaders.get(i).member(), leaders.get(i).at(), end));
        }
        return leaderTerms;
    }

    private List<Interval> writing() {
        var intervals = new ArrayList<Interval>();
        for (int from = writing.nextSetBit(0); from >= 0; ) {
            int to = writing.nextClearBit(from);
            intervals.add(new Interval("writes", from * SLOT_NANOS, to * SLOT_NANOS));
            from = writing.nextSetBit(to);
        }
        return intervals;
    }

    private static int slot(long at) {
        return Math.clamp(at / SLOT_NANOS, 0, 1 << 24);
    }
}

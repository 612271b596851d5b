package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.RunTimeline;
import turtlelab.checker.result.RunTimeline.Interval;

/** A builder of a run's timeline: faults, leaders, latency, errors and outages. */
final class TimelineBuilder {

    private final List<HistoryLine.Injected> injected = new ArrayList<>();
    private final Map<Integer, Long> healed = new HashMap<>();
    private final List<HistoryLine.Leader> leaders = new ArrayList<>();
    private final TimeSlots writing = new TimeSlots();
    private final TimeSlots disrupted = new TimeSlots();
    private final Service reads = new Service("reads", new TimeSlots(), new TimeSlots());
    private final Service writes = new Service("writes", new TimeSlots(), new TimeSlots());
    private final LatencySampler sampler = new LatencySampler();

    /** After the load, a time without a served request shows only that few were sent. */
    private long loadEnd = Long.MAX_VALUE;

    private long length;
    private long operations;
    private long unsuccessful;

    /** When requests of one kind were served, and when not. */
    private record Service(String name, TimeSlots served, TimeSlots failed) {
        Optional<Interval> longestOutage(long length, long loadEnd) {
            return served.gaps(name, length).stream()
                    .filter(it -> it.from() < loadEnd - TimeSlots.SLOT_NANOS)
                    .filter(it -> failed.anyIn(it.from(), it.to() - 1))
                    .max(Comparator.comparingLong(it -> it.to() - it.from()));
        }
    }

    /** Operations must be passed after all other lines. */
    void accept(HistoryLine line) {
        switch (line) {
            case HistoryLine.End end -> sampler.expectLength(end.at());
            case HistoryLine.LoadEnded end -> loadEnd = end.at();
            case HistoryLine.Injected fault -> injected.add(fault);
            case HistoryLine.Healed fault -> healed.put(fault.fault(), fault.at());
            case HistoryLine.Leader leader -> {
                if (!leaders.isEmpty()) {
                    disrupted.mark(leader.at());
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
        var request = operation.request();
        boolean served = operation.reply().served();
        unsuccessful += served ? 0 : 1;
        if (operation.reply().wrote()) {
            writing.mark(operation.until());
        }
        if (!request.accessesKeys()) { // lock and maintenance calls time out without faults too
            return;
        }
        sampler.add(operation);
        if (!served && request.lease() == 0) {
            disrupted.mark(operation.until());
        }
        if (request.verb() != OpRequest.Type.SERIALIZABLE) {
            var service = request.writes().isEmpty() ? reads : writes;
            (served ? service.served() : service.failed()).mark(operation.until());
        }
    }

    /** Whether an election or an unsuccessful request occurred while a fault was active. */
    boolean faultsHadEffect() {
        return faults().stream().anyMatch(it -> disrupted.anyIn(it.from(), it.to()));
    }

    RunTimeline build(HistoryLine.Begin begin, StepIndex steps) {
        var outages = Stream.of(reads, writes).flatMap(it -> it.longestOutage(length, loadEnd).stream());
        return new RunTimeline(
                begin,
                length,
                faults(),
                steps.listSteps(length),
                leaderTerms(),
                writing.runs("writes"),
                operations,
                unsuccessful,
                sampler.samples(),
                outages.toList());
    }

    private List<Interval> faults() {
        return injected.stream()
                .map(it ->
                        new Interval(it.words(), it.at(), Math.max(it.at(), healed.getOrDefault(it.fault(), length))))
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
}

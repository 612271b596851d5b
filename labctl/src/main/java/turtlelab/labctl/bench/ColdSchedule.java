package turtlelab.labctl.bench;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import turtlelab.labctl.bench.workload.BenchWorkload;
import turtlelab.labctl.bench.workload.UnaryLoad;
import turtlelab.labctl.bench.workload.UnaryWorkload;

/** A sequence of workloads for one fresh cluster, from its first second on. */
record ColdSchedule(List<Phase> phases) {
    private static final BenchWorkload PUT = new UnaryWorkload(UnaryLoad.Put.of(64));
    private static final Phase FIRST = new Phase(PUT, 0, 10);

    /** A minute of writes; and reads and transactions after the first writes. */
    static final List<ColdSchedule> ALL = List.of(
            new ColdSchedule(List.of(FIRST, new Phase(PUT, 10, 30), new Phase(PUT, 30, 60))),
            new ColdSchedule(List.of(
                    FIRST,
                    new Phase(new UnaryWorkload(new UnaryLoad.Range(64, false)), 10, 15),
                    new Phase(new UnaryWorkload(new UnaryLoad.Txn(64)), 15, 20))));

    /** One workload and its time span, in seconds since the cluster started. */
    record Phase(BenchWorkload workload, int from, int to) {
        String name() {
            return "%d-%d s: %s".formatted(from, to, workload.name());
        }

        Duration length() {
            return Duration.ofSeconds(to - from);
        }
    }

    /**
     * The schedules up to their last selected phase; earlier phases stay, as they age the cluster.
     */
    static List<ColdSchedule> select(Predicate<String> wanted) {
        var truncated = ALL.stream()
                .map(it -> it.upToLast(wanted))
                .filter(it -> !it.phases.isEmpty())
                .distinct()
                .toList();
        return truncated.stream()
                .filter(it -> truncated.stream().noneMatch(it::isPrefixOf))
                .toList();
    }

    private ColdSchedule upToLast(Predicate<String> wanted) {
        return new ColdSchedule(phases.reversed().stream()
                .dropWhile(it -> !wanted.test(it.name()))
                .toList()
                .reversed());
    }

    private boolean isPrefixOf(ColdSchedule other) {
        return !equals(other) && other.phases.containsAll(phases);
    }
}

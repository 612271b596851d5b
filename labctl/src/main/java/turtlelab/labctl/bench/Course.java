package turtlelab.labctl.bench;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import turtlelab.labctl.bench.work.Asking;
import turtlelab.labctl.bench.work.Load;
import turtlelab.labctl.bench.work.Work;

/**
 * A sequence of workloads for one fresh cluster, from its first second on.
 */
record Course(List<Leg> legs) {
    private static final Work PUT = new Asking(Load.Put.of(64));
    private static final Leg FIRST = new Leg(PUT, 0, 10);

    /**
 * A minute of writes; and reads and transactions after the first writes.
 */
    static final List<Course> ALL =
            List.of(
                    new Course(List.of(FIRST, new Leg(PUT, 10, 30), new Leg(PUT, 30, 60))),
                    new Course(
                            List.of(
                                    FIRST,
                                    new Leg(new Asking(new Load.Range(64, false)), 10, 15),
                                    new Leg(new Asking(new Load.Txn(64)), 15, 20))));

    /**
 * One workload and its time span, in seconds since the cluster started.
 */
    record Leg(Work work, int from, int to) {
        String name() {
            return "%d-%d s: %s".formatted(from, to, work.name());
        }

        Duration length() {
            return Duration.ofSeconds(to - from);
        }
    }

    /**
 * The schedules up to their last selected phase; earlier phases stay, as they age the cluster.
 */
    static List<Course> asFarAs(Predicate<String> wanted) {
        var cut =
                ALL.stream()
                        .map(it -> it.upToLast(wanted))
                        .filter(it -> !it.legs.isEmpty())
                        .distinct()
                        .toList();
        return cut.stream().filter(it -> cut.stream().noneMatch(it::isBeginningOf)).toList();
    }

    private Course upToLast(Predicate<String> wanted) {
        return new Course(
                legs.reversed().stream()
                        .dropWhile(it -> !wanted.test(it.name()))
                        .toList()
                        .reversed());
    }

    private boolean isBeginningOf(Course other) {
        return !equals(other) && other.legs.containsAll(legs);
    }
}

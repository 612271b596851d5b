package turtlelab.node.differential.random;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A shrinker that minimizes a failing sequence: it removes requests first, then fields. */
final class SequenceShrinker {
    private final Predicate<List<RandomRequest>> fails;

    SequenceShrinker(Predicate<List<RandomRequest>> fails) {
        this.fails = fails;
    }

    /** A sequence that still fails, and no longer does with any one request or field less. */
    List<RandomRequest> shrink(List<RandomRequest> failing) {
        var least = failing;
        for (int run = least.size() / 2; run > 0; run /= 2) {
            least = withoutRuns(least, run);
        }
        for (var less = withoutParts(least); !less.equals(least); less = withoutParts(least)) {
            least = less;
        }
        return least;
    }

    /** One pass. Each attempt costs a run, so it does not start over after a removal. */
    private List<RandomRequest> withoutParts(List<RandomRequest> failing) {
        var least = failing;
        int tried = 0;
        while (true) {
            var less = simpler(least, RandomRequest::simpler).skip(tried).findFirst();
            if (less.isEmpty()) {
                return least;
            }
            if (fails.test(less.get())) {
                least = less.get();
            } else {
                tried++;
            }
        }
    }

    private List<RandomRequest> withoutRuns(List<RandomRequest> failing, int run) {
        var least = failing;
        for (int end = least.size(); end >= run; end -= run) {
            var less = new ArrayList<>(least);
            less.subList(end - run, end).clear();
            if (fails.test(less)) {
                least = less;
            }
        }
        return least;
    }

    /** The list without one element, or with a simpler one in its place, in every way. */
    static <T> Stream<List<T>> simpler(List<T> all, Function<T, Stream<T>> simpler) {
        var places = IntStream.range(0, all.size()).boxed().toList();
        return Stream.concat(
                places.stream().map(at -> replaced(all, at, List.of())),
                places.stream().flatMap(at -> simpler.apply(all.get(at)).map(it -> replaced(all, at, List.of(it)))));
    }

    private static <T> List<T> replaced(List<T> all, int at, List<T> others) {
        var changed = new ArrayList<>(all);
        changed.remove(at);
        changed.addAll(at, others);
        return changed;
    }
}

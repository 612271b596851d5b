package turtlelab.classroom.incident;

import java.util.List;
import java.util.Map;

/**
 * Attempts at {@code amnesia}, whose par is four minutes and four steps.
 */
final class Played {
    static final Shift SHIFT = shift("amnesia", false);

    private Played() {}

    static Shift shift(String name, boolean blind) {
        var cast = Map.of("node", "turtle3", "other", "turtle1", "url", "http://turtle3:2379");
        return new Shift(name, cast, blind, 1_000_000, List.of());
    }

    static Step step(long at, String line) {
        return new Step(at, List.of(line.split(" ", -1)), 0);
    }

    static Account repaired(Shift shift, List<Outage> outages, List<Step> steps) {
        return new Account(shift, 400_000, outages, steps, Account.State.REPAIRED, 0);
    }
}

package turtlelab.classroom.incident;

import java.util.List;
import java.util.Map;

/** Attempts at {@code amnesia}, whose par is four minutes and four steps. */
final class IncidentFixtures {
    static final IncidentAttempt ATTEMPT = attempt("amnesia", false);

    private IncidentFixtures() {}

    static IncidentAttempt attempt(String name, boolean blind) {
        var cast = Map.of("node", "turtle3", "other", "turtle1", "url", "http://turtle3:2379");
        return new IncidentAttempt(name, cast, blind, 1_000_000, List.of());
    }

    static IncidentStep step(long at, String line) {
        return new IncidentStep(at, List.of(line.split(" ", -1)), 0);
    }

    static AttemptRecord repaired(
            IncidentAttempt attempt, List<Outage> outages, List<IncidentStep> steps) {
        return new AttemptRecord(attempt, 400_000, outages, steps, AttemptRecord.State.REPAIRED, 0);
    }
}

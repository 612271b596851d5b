package turtlelab.classroom.incident;

import java.util.List;
import java.util.Map;

/** Attempts at an incident whose par is four minutes and five steps. */
final class IncidentFixtures {
    static final IncidentAttempt ATTEMPT = attempt("amnesia", false);

    private IncidentFixtures() {}

    static IncidentAttempt attempt(String name, boolean blind) {
        var sign = new Incident.Symptom("labctl logs turtle3", "logs", "an error");
        var debrief = new Incident.Debrief("An older copy of a disk.", List.of(sign), "replace it", "a restart");
        var hints = List.of("What did turtle3 log before it exited?", "Why?", "Replace it.");
        var incident = new Incident(
                name, "A turtle exits", "turtle3 is back from repair.", new Incident.Par(4, 5), hints, debrief);
        return new IncidentAttempt(name, Map.of(), blind, 1_000_000, List.of(), incident);
    }

    static IncidentStep step(long at, String line) {
        return new IncidentStep(at, List.of(line.split(" ", -1)), 0);
    }

    static AttemptRecord repaired(IncidentAttempt attempt, List<Outage> outages, List<IncidentStep> steps) {
        return new AttemptRecord(attempt, 400_000, outages, steps, AttemptRecord.State.REPAIRED, 0);
    }
}

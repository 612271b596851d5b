package turtlelab.classroom.incident;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One participant's attempt at an incident.
 *
 * @param cast the nodes that have the roles {@code node} and {@code other}
 * @param blind whether the incident was chosen at random, which hides its name
 * @param began wall-clock milliseconds
 * @param incident its texts, expanded for this lab
 */
public record IncidentAttempt(
        String name, Map<String, String> cast, boolean blind, long began, List<Remark> remarks, Incident incident) {
    /** An event, timed in milliseconds since the start. */
    public record Remark(long at, Kind kind, String text) {}

    /** What a remark is about. */
    public enum Kind {
        HINT,
        /** The participant tried to finish before the repair was complete. */
        TOO_EARLY,
        /** The participant could not finish because writes were lost. */
        LOSS,
        /** The participant ran the solution. */
        SOLUTION
    }

    public IncidentAttempt {
        cast = Map.copyOf(cast);
        remarks = List.copyOf(remarks);
        Objects.requireNonNull(incident);
    }

    /** Returns a copy with a remark at this wall-clock time. */
    public IncidentAttempt with(Kind kind, String text, long now) {
        var more = Stream.concat(remarks.stream(), Stream.of(new Remark(now - began, kind, text)));
        return new IncidentAttempt(name, cast, blind, began, more.toList(), incident);
    }

    public int count(Kind kind) {
        return (int) remarks.stream().filter(it -> it.kind() == kind).count();
    }

    /** Returns a copy with the next hint, if one is left. */
    public IncidentAttempt hinted(long now) {
        var hints = incident.hints();
        int given = count(Kind.HINT);
        return given < hints.size() ? with(Kind.HINT, hints.get(given), now) : this;
    }

    /** The hints given so far. */
    public List<String> hints() {
        return remarks.stream()
                .filter(it -> it.kind() == Kind.HINT)
                .map(Remark::text)
                .toList();
    }
}

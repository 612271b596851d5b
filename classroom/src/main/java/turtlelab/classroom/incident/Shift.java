package turtlelab.classroom.incident;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One learner's turn at one incident.
 *
 * @param cast what stands for the names in braces of the incident's texts
 * @param blind whether chance chose the incident, whose name is then a secret
 * @param began milliseconds of the wall clock
 */
public record Shift(
        String name, Map<String, String> cast, boolean blind, long began, List<Remark> remarks) {

    /** Something that happened so many milliseconds after the beginning. */
    public record Remark(long at, Kind kind, String text) {}

    /** What a remark is about. */
    public enum Kind {
        HINT,
        /** The learner wanted to finish, and could not. */
        TOO_EARLY,
        /** The same, because of writes that the learner has lost. */
        LOSS,
        /** The learner had the solution played. */
        SOLUTION
    }

    public Shift {
        cast = Map.copyOf(cast);
        remarks = List.copyOf(remarks);
        if (Catalogue.named(name).isEmpty()) {
            throw new IllegalArgumentException("no incident is called " + name);
        }
    }

    public Incident incident() {
        return Catalogue.named(name).orElseThrow();
    }

    /** A text of the incident, with this shift's nodes in it. */
    public String told(String text) {
        var told = text;
        for (var part : cast.entrySet()) {
            told = told.replace("{" + part.getKey() + "}", part.getValue());
        }
        return told;
    }

    /** The same with a remark that is made at this time of the wall clock. */
    public Shift with(Kind kind, String text, long now) {
        var more = Stream.concat(remarks.stream(), Stream.of(new Remark(now - began, kind, text)));
        return new Shift(name, cast, blind, began, more.toList());
    }

    public int count(Kind kind) {
        return (int) remarks.stream().filter(it -> it.kind() == kind).count();
    }

    /** The same with one more hint, unless all are given. */
    public Shift hinted(long now) {
        var hints = incident().hints();
        int given = count(Kind.HINT);
        return given < hints.size() ? with(Kind.HINT, told(hints.get(given)), now) : this;
    }

    /** Those that were given. */
    public List<String> hints() {
        return remarks.stream().filter(it -> it.kind() == Kind.HINT).map(Remark::text).toList();
    }
}

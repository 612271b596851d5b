package turtlelab.labctl.relay;

/**
 * A message at the relay; told again under its number when its fate changes.
 *
 * @param sent in milliseconds of the wall clock
 * @param arrives likewise; 0 unless it has passed
 */
public record Passing(
        long number,
        Link link,
        String kind,
        long term,
        long index,
        int entries,
        Fate fate,
        long sent,
        long arrives) {

    /** What has become of it. */
    public enum Fate {
        PASSED,
        HELD,
        LOST
    }

    /** Whether such messages pass also when nothing happens. */
    public boolean routine() {
        return Head.isRoutine(kind);
    }

    Passing passed(long then) {
        return new Passing(number, link, kind, term, index, entries, Fate.PASSED, sent, then);
    }

    Passing held() {
        return new Passing(number, link, kind, term, index, entries, Fate.HELD, sent, 0);
    }

    public Passing lost() {
        return new Passing(number, link, kind, term, index, entries, Fate.LOST, sent, 0);
    }
}

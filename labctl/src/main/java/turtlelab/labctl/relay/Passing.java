package turtlelab.labctl.relay;

/**
 * An event for a message at the relay; published again with the same number when its status changes.
 * @param sent in wall-clock milliseconds
 * @param arrives likewise; 0 unless it was forwarded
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

    /**
 * What the relay did with the message.
 */
    public enum Fate {
        PASSED,
        HELD,
        LOST
    }

    /**
 * Whether an idle cluster also sends such messages.
 */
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

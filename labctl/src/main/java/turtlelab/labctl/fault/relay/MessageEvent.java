package turtlelab.labctl.fault.relay;

/**
 * An event for a message at the relay; published again with the same number when its status
 * changes.
 *
 * @param sent in wall-clock milliseconds
 * @param arrives likewise; 0 unless it was forwarded
 */
public record MessageEvent(
        long number,
        RelayLink link,
        String kind,
        long term,
        long index,
        int entries,
        Status fate,
        long sent,
        long arrives) {

    /** What the relay did with the message. */
    public enum Status {
        PASSED,
        HELD,
        LOST
    }

    /** Whether an idle cluster also sends such messages. */
    public boolean routine() {
        return PeerMessageHeader.isRoutine(kind);
    }

    MessageEvent passed(long arrival) {
        return new MessageEvent(
                number, link, kind, term, index, entries, Status.PASSED, sent, arrival);
    }

    MessageEvent held() {
        return new MessageEvent(number, link, kind, term, index, entries, Status.HELD, sent, 0);
    }

    public MessageEvent lost() {
        return new MessageEvent(number, link, kind, term, index, entries, Status.LOST, sent, 0);
    }
}

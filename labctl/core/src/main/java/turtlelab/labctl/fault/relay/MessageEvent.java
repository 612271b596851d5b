package turtlelab.labctl.fault.relay;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.Map;

/**
 * An event for a message at the relay; published again with the same number when its status
 * changes.
 *
 * @param fields the other arguments, such as {@code prevLogIndex}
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
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, Long> fields,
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
        return new MessageEvent(number, link, kind, term, index, entries, fields, Status.PASSED, sent, arrival);
    }

    MessageEvent held() {
        return new MessageEvent(number, link, kind, term, index, entries, fields, Status.HELD, sent, 0);
    }

    public MessageEvent lost() {
        return new MessageEvent(number, link, kind, term, index, entries, fields, Status.LOST, sent, 0);
    }
}

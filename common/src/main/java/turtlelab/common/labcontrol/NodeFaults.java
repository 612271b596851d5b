package turtlelab.common.labcontrol;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The complete set of a node's disk and clock faults. Each new set replaces the previous one.
 *
 * @param syncMillis the latency added to each sync
 * @param offsetMillis how far the wall clock is ahead
 * @param pace the rate of both clocks; 1 is normal
 */
public record NodeFaults(boolean full, boolean syncFails, long syncMillis, long offsetMillis, double pace) {

    public static final NodeFaults NONE = new NodeFaults(false, false, 0, 0, 1);
    public static final NodeFaults FULL_DISK = new NodeFaults(true, false, 0, 0, 1);
    public static final NodeFaults FAILING_DISK = new NodeFaults(false, true, 0, 0, 1);

    private static final Pattern LINE =
            Pattern.compile("full=(true|false) fails=(true|false) sync=(\\d{1,9}) offset=(-?\\d{1,15})"
                    + " pace=(\\d{1,6}\\.\\d{1,9})");

    /** A disk that adds this latency to each sync. */
    public static NodeFaults ofSlowDisk(long syncMillis) {
        return new NodeFaults(false, false, syncMillis, 0, 1);
    }

    /** A wall clock that is ahead by this much. */
    public static NodeFaults ofClockOffset(long offsetMillis) {
        return new NodeFaults(false, false, 0, offsetMillis, 1);
    }

    /** Clocks that run at this multiple of the normal rate. */
    public static NodeFaults ofClockRate(double rate) {
        return new NodeFaults(false, false, 0, 0, rate);
    }

    /** Combines two sets of faults. */
    public NodeFaults and(NodeFaults other) {
        return new NodeFaults(
                full || other.full,
                syncFails || other.syncFails,
                syncMillis + other.syncMillis,
                offsetMillis + other.offsetMillis,
                pace * other.pace);
    }

    public String line() {
        return String.format(
                Locale.ROOT,
                "full=%b fails=%b sync=%d offset=%d pace=%.6f",
                full,
                syncFails,
                syncMillis,
                offsetMillis,
                pace);
    }

    /** Reads what {@link #line} wrote. */
    public static Optional<NodeFaults> parse(String line) {
        return Optional.of(LINE.matcher(line))
                .filter(it -> it.matches())
                .map(it -> new NodeFaults(
                        Boolean.parseBoolean(it.group(1)),
                        Boolean.parseBoolean(it.group(2)),
                        Long.parseLong(it.group(3)),
                        Long.parseLong(it.group(4)),
                        Double.parseDouble(it.group(5))));
    }
}

package turtlelab.checker.check;

import java.util.NavigableMap;
import java.util.TreeMap;
import turtlelab.checker.history.HistoryLine;

/**
 * The intervals in which the host stood still. A cluster owes no progress then, and may need an election afterwards.
 */
final class HostStalls {
    /** The end of each stall, by its start. */
    private final NavigableMap<Long, Long> stalls = new TreeMap<>();

    void accept(HistoryLine.Stall stall) {
        stalls.put(stall.at(), stall.until());
    }

    /** The end of the last stall that had begun by this time; 0 if there is none. */
    long lastEnd(long time) {
        var stall = stalls.floorEntry(time);
        return stall == null ? 0 : stall.getValue();
    }

    /** The length of an interval without its stalls. */
    long runningTime(long from, long to) {
        long running = to - from;
        for (var stall : stalls.headMap(to, false).descendingMap().entrySet()) {
            if (stall.getValue() <= from) {
                break;
            }
            running -= Math.max(0, Math.min(to, stall.getValue()) - Math.max(from, stall.getKey()));
        }
        return running;
    }
}

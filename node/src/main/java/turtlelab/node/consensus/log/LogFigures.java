package turtlelab.node.consensus.log;

import java.util.concurrent.atomic.LongAdder;
import turtlelab.node.base.Durations;
import turtlelab.node.base.Time;

/**
 * The WAL's disk metrics since startup. Thread-safe.
 * @param time the clock that times syncs
 * @param syncs sync latencies
 * @param writtenBytes bytes written, including framing
 */
public record LogFigures(Time time, Durations syncs, LongAdder writtenBytes) {
    /**
 * Creates empty metrics.
 */
    public LogFigures(Time time) {
        this(time, Durations.ofDisk(), new LongAdder());
    }

    /**
 * Returns metrics that are not exported.
 */
    public static LogFigures ofNobody() {
        return new LogFigures(Time.SYSTEM);
    }
}

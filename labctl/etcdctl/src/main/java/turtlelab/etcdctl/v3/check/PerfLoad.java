package turtlelab.etcdctl.v3.check;

import java.time.Duration;
import turtlelab.etcdctl.display.Display;
import turtlelab.etcdctl.flag.CtlException;

/**
 * The load of a check, in etcdctl's sizes.
 *
 * @param limit writes per second, or in total
 * @param clients concurrent writers, each with its own connection
 * @param length the duration; zero to run until all writes are done
 */
record PerfLoad(int limit, int clients, Duration length) {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** A fixed write rate for one minute. */
    static PerfLoad ofRate(String size) {
        return switch (size) {
            case "s", "small" -> new PerfLoad(150, 50, MINUTE);
            case "m", "medium" -> new PerfLoad(1000, 200, MINUTE);
            case "l", "large" -> new PerfLoad(8000, 500, MINUTE);
            case "xl", "xLarge" -> new PerfLoad(15_000, 1000, MINUTE);
            default -> throw unknown(size);
        };
    }

    /** A fixed number of keys. */
    static PerfLoad ofScale(String size) {
        return switch (size) {
            case "s", "small" -> new PerfLoad(10_000, 50, Duration.ZERO);
            case "m", "medium" -> new PerfLoad(100_000, 200, Duration.ZERO);
            case "l", "large" -> new PerfLoad(1_000_000, 500, Duration.ZERO);
            case "xl", "xLarge" -> new PerfLoad(3_000_000, 1000, Duration.ZERO);
            default -> throw unknown(size);
        };
    }

    private static CtlException unknown(String size) {
        return new CtlException(Display.BAD_FEATURE, "Error: unknown load option " + size);
    }
}

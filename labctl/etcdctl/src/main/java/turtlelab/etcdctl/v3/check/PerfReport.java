package turtlelab.etcdctl.v3.check;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.v3.CtlErrors;

/** A pass or fail report in etcdctl's wording. */
record PerfReport(PrintStream out) {

    /** The thresholds: share of the requested rate, then latency limits in seconds. */
    private static final double MIN_RATE_SHARE = 0.9;

    private static final double MAX_LATENCY = 0.5;
    private static final double MAX_STDDEV = 0.1;

    /** Prints the report, and throws if the check failed. */
    void print(PerfStats stats, PerfLoad load, Duration length) {
        double rate = stats.rate(length);
        boolean isQuick = rate / load.limit() > MIN_RATE_SHARE;
        boolean isPrompt = stats.slowest() <= MAX_LATENCY;
        boolean isEven = stats.deviation() <= MAX_STDDEV;
        printErrors(stats);
        out.println((isQuick ? "PASS: Throughput is" : "FAIL: Throughput too low:")
                + " %d writes/s".formatted((int) rate + 1));
        out.println((isPrompt ? "PASS: Slowest request took " : "Slowest request took too long: ")
                + seconds(stats.slowest()));
        out.println((isEven ? "PASS: Stddev is " : "Stddev too high: ") + seconds(stats.deviation()));
        if (!isQuick || !isPrompt || !isEven || !stats.errors().isEmpty()) {
            out.println("FAIL");
            throw new CtlException(CtlErrors.FAILED, "");
        }
        out.println("PASS");
    }

    void printErrors(PerfStats stats) {
        if (stats.errors().isEmpty()) return;
        out.println("FAIL: too many errors");
        stats.errors().forEach((error, count) -> out.println("FAIL: ERROR(" + error + ") -> " + count));
    }

    private static String seconds(double seconds) {
        return String.format(Locale.ROOT, "%fs", seconds);
    }
}

package turtlelab.classroom.incident;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A period without an acknowledged write, in milliseconds since the incident began. */
public record Outage(long from, long to) {
    /** Shorter gaps are the canary's own pauses, or a slow response. */
    private static final long MIN_MILLIS = 3_000;

    /** The gaps between the beginning, these ascending acknowledgements and the end. */
    public static List<Outage> between(List<Long> acknowledged, long end) {
        var outages = new ArrayList<Outage>();
        var within = acknowledged.stream().filter(it -> it >= 0 && it <= end);
        long last = 0;
        for (long next : Stream.concat(within, Stream.of(end)).toList()) {
            if (next - last >= MIN_MILLIS) {
                outages.add(new Outage(last, next));
            }
            last = next;
        }
        return outages;
    }

    /** How much of it lies after this moment. */
    public long after(long moment) {
        return Math.max(0, to - Math.max(from, moment));
    }
}

package turtlelab.labctl.compare;

import java.time.Duration;
import java.util.List;

/**
 * The outcomes of writes sent at a fixed interval.
 *
 * @param step interval between writes
 * @param acknowledged for each write, whether it was acknowledged in time
 * @param marks events during the run, in order
 */
public record WriteTimeline(Duration step, List<Boolean> acknowledged, List<Mark> marks) {

    private static final int MAX_MARKS = 9;

    public WriteTimeline {
        acknowledged = List.copyOf(acknowledged);
        marks = List.copyOf(marks);
        if (marks.size() > MAX_MARKS) {
            throw new IllegalArgumentException("%d marks do not fit single-digit labels".formatted(marks.size()));
        }
    }

    /**
     * An event on the timeline.
     *
     * @param at time since the first write
     */
    public record Mark(Duration at, String what) {}

    /** The longest period without an acknowledged write. */
    public Duration longestOutage() {
        int longest = 0;
        int run = 0;
        for (boolean each : acknowledged) {
            run = each ? 0 : run + 1;
            longest = Math.max(longest, run);
        }
        return step.multipliedBy(longest);
    }

    /** How many writes were not acknowledged. */
    public long lost() {
        return acknowledged.stream().filter(it -> !it).count();
    }

    /** When the first acknowledged write was sent; the end of the timeline if there is none. */
    public Duration firstWrite() {
        int first = acknowledged.indexOf(true);
        return step.multipliedBy(first < 0 ? acknowledged.size() : first);
    }

    /** The number of writes per cell that fits the timeline into this width. */
    int writesPerCell(int width) {
        return Math.max(1, Math.ceilDiv(acknowledged.size(), Math.max(1, width)));
    }

    /** Renders one cell per group of writes: {@code #} if all were acknowledged, else a dot. */
    String render(int writesPerCell) {
        var line = new StringBuilder();
        for (int i = 0; i < acknowledged.size(); i += writesPerCell) {
            var some = acknowledged.subList(i, Math.min(i + writesPerCell, acknowledged.size()));
            line.append(some.contains(false) ? '.' : '#');
        }
        return line.toString();
    }

    /** Renders each mark's number below its cell, or after the previous number if they overlap. */
    String numbers(int writesPerCell) {
        var line = new StringBuilder();
        for (int i = 0; i < marks.size(); i++) {
            long column = marks.get(i).at().dividedBy(step.multipliedBy(writesPerCell));
            line.repeat(' ', (int) Math.max(0, column - line.length())).append(i + 1);
        }
        return line.toString();
    }
}

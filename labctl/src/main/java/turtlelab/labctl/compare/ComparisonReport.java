package turtlelab.labctl.compare;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import turtlelab.common.base.Json;

/**
 * A report of write availability under several variants, on a common time scale.
 *
 * @param title a sentence that describes the experiment
 */
public record ComparisonReport(String title, List<Variant> ways) {

    private static final int MIN_CELLS = 20;
    private static final String GAP = "  ";

    public ComparisonReport {
        ways = List.copyOf(ways);
    }

    /**
     * The result of one variant.
     *
     * @param summary a phrase with its measurements
     */
    public record Variant(String name, WriteTimeline writeTimeline, String summary) {}

    /** Renders the timelines one below the other, followed by their summaries. */
    public List<String> lines(int width) {
        int names =
                ways.stream().mapToInt(variant -> variant.name().length()).max().orElse(0);
        int cells = Math.max(MIN_CELLS, width - names - GAP.length());
        int writes = ways.stream()
                .mapToInt(it -> it.writeTimeline().writesPerCell(cells))
                .max()
                .orElse(1);
        var lines = new ArrayList<String>();
        lines.add(title);
        lines.add(scale(writes));
        for (var variant : ways) {
            lines.add("");
            lines.add(variant.name()
                    + " ".repeat(names - variant.name().length())
                    + GAP
                    + variant.writeTimeline().render(writes));
            lines.add(" ".repeat(names) + GAP + variant.writeTimeline().numbers(writes));
            lines.add(GAP + marks(variant.writeTimeline()));
        }
        lines.add("");
        ways.forEach(variant -> lines.add(variant.name() + ": " + variant.summary()));
        return List.copyOf(lines);
    }

    private String scale(int writes) {
        var step = ways.getFirst().writeTimeline().step().multipliedBy(writes);
        return "Each cell is %d ms: # writes were acknowledged within %d ms, . not all were."
                .formatted(step.toMillis(), WriteProbe.WRITE_TIMEOUT.toMillis());
    }

    private static String marks(WriteTimeline writeTimeline) {
        return IntStream.range(0, writeTimeline.marks().size())
                .mapToObj(i -> describe(i + 1, writeTimeline.marks().get(i)))
                .reduce((one, other) -> one + ", " + other)
                .orElse("");
    }

    private static String describe(int number, WriteTimeline.Mark mark) {
        return "%d %s %s".formatted(number, mark.what(), seconds(mark.at()));
    }

    /** Formats a duration in seconds. */
    static String seconds(Duration length) {
        return "%.1f s".formatted(length.toMillis() / 1000.0);
    }

    /** Renders the report as JSON, with times in milliseconds. */
    public String json() {
        return Json.write(new ReportJson(
                title, ways.stream().map(ComparisonReport::describe).toList()));
    }

    private static VariantJson describe(Variant variant) {
        var writeTimeline = variant.writeTimeline();
        var marks =
                writeTimeline.marks().stream().map(it -> new MarkJson(it.at().toMillis(), it.what()));
        return new VariantJson(
                variant.name(),
                writeTimeline.step().toMillis(),
                writeTimeline.render(1),
                writeTimeline.acknowledged().size(),
                writeTimeline.lost(),
                writeTimeline.longestOutage().toMillis(),
                writeTimeline.firstWrite().toMillis(),
                marks.toList());
    }

    private record ReportJson(String title, List<VariantJson> ways) {}

    private record MarkJson(long atMillis, String what) {}

    private record VariantJson(
            String name,
            long stepMillis,
            String strip,
            int writes,
            long lost,
            long longestOutageMillis,
            long firstWriteMillis,
            List<MarkJson> marks) {}
}

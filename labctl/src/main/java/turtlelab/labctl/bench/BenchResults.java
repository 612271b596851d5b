package turtlelab.labctl.bench;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import turtlelab.common.base.Json;
import turtlelab.labctl.bench.workload.LoadResult;
import turtlelab.labctl.render.TerminalTable;

/** The measurements of a benchmark, shown as medians over the rounds. */
public final class BenchResults {

    /** The unit of a measurement. */
    enum Unit {
        PER_SECOND("/s"),
        MILLISECONDS("ms"),
        MEGABYTES("MB"),

        /** A count of unwanted events, summed over all rounds since a median would hide them. */
        TIMES("in all");

        private final String symbol;

        Unit(String symbol) {
            this.symbol = symbol;
        }
    }

    /** The runs are by engine or client, in the order in which they were first added. */
    private record Row(Unit unit, Map<String, List<LoadResult>> runs) {}

    private final Map<String, Row> rows = new LinkedHashMap<>();

    void add(String name, BenchEngine engine, LoadResult result) {
        add(name, engine.id(), Unit.PER_SECOND, result);
    }

    void add(String name, BenchEngine engine, Unit unit, double value) {
        add(name, engine.id(), unit, value);
    }

    void add(String name, String engine, Unit unit, double value) {
        add(name, engine, unit, new LoadResult(value, 0, 0, 0));
    }

    private void add(String name, String engine, Unit unit, LoadResult result) {
        rows.computeIfAbsent(name, _ -> new Row(unit, new LinkedHashMap<>()))
                .runs()
                .computeIfAbsent(engine, _ -> new ArrayList<>())
                .add(result);
    }

    /** A row per measurement and engine; the ratio is to the last engine. */
    public List<String> table(int width) {
        var table = new TerminalTable("LOAD", "ENGINE", "MEDIAN", "UNIT", "P50 ms", "P99 ms", "ERRORS", "RATIO");
        rows.forEach((name, row) -> row.runs().forEach((engine, _) -> table.row(cells(name, row, engine))));
        return table.lines(width);
    }

    private static String[] cells(String name, Row row, String engine) {
        var runs = row.runs().getOrDefault(engine, List.of());
        boolean timed = row.unit() == Unit.PER_SECOND;
        return new String[] {
            name,
            engine,
            String.format(Locale.ROOT, "%.0f", value(row, runs)),
            row.unit().symbol,
            timed ? millis(median(runs, LoadResult::p50Nanos)) : "",
            timed ? millis(median(runs, LoadResult::p99Nanos)) : "",
            timed ? String.valueOf(runs.stream().mapToLong(LoadResult::errors).sum()) : "",
            hasRatio(row) && row.runs().size() > 1 ? String.format(Locale.ROOT, "%.2f", ratio(row, engine)) : "",
        };
    }

    private static double value(Row row, List<LoadResult> runs) {
        return row.unit() == Unit.TIMES
                ? runs.stream().mapToDouble(LoadResult::perSecond).sum()
                : median(runs, LoadResult::perSecond);
    }

    private static boolean hasRatio(Row row) {
        return row.unit() != Unit.TIMES;
    }

    private static double ratio(Row row, String engine) {
        var base = row.runs().values().stream().toList().getLast();
        var runs = row.runs().getOrDefault(engine, List.of());
        return median(runs, LoadResult::perSecond) / median(base, LoadResult::perSecond);
    }

    /** The results as a JSON array, with the value of each round. */
    public String json() {
        var array = JsonNodeFactory.instance.arrayNode();
        rows.forEach((name, row) -> row.runs().keySet().forEach(it -> fill(array.addObject(), name, row, it)));
        return Json.pretty(array);
    }

    private static void fill(ObjectNode json, String name, Row row, String engine) {
        var runs = row.runs().getOrDefault(engine, List.of());
        json.put("load", name);
        json.put("engine", engine);
        json.put("unit", row.unit().symbol);
        json.put("median", value(row, runs));
        json.put("p50Nanos", median(runs, LoadResult::p50Nanos));
        json.put("p99Nanos", median(runs, LoadResult::p99Nanos));
        if (hasRatio(row)) {
            json.put("ratio", ratio(row, engine));
        }
        var rounds = json.putArray("rounds");
        runs.forEach(it -> rounds.add(it.perSecond()));
    }

    private static String millis(double nanos) {
        return String.format(Locale.ROOT, "%.2f", nanos / 1e6);
    }

    private static double median(List<LoadResult> runs, ToDoubleFunction<LoadResult> value) {
        var sorted = runs.stream().mapToDouble(value).sorted().toArray();
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}

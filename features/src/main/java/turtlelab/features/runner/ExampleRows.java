package turtlelab.features.runner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;

/**
 * A correction of the table of examples in Serenity's outcome of an outline. Serenity gives the results to the rows
 * from the top, whichever rows have run.
 */
final class ExampleRows {
    private ExampleRows() {}

    /** Keeps only the rows that have run, each with its own result. */
    static void correct(ObjectNode outcome) {
        if (!(outcome.path("dataTable") instanceof ObjectNode table)) {
            return;
        }
        var all = table.path("rows");
        var runs = outcome.path("testSteps");
        var results = new HashMap<Integer, JsonNode>();
        for (int i = 0; i < runs.size(); i++) {
            results.put(runs.get(i).path("lineNumber").asInt(), all.path(i).get("result"));
        }
        var kept = table.arrayNode();
        var keptSets = table.arrayNode();
        for (var set : table.path("dataSetDescriptors")) {
            int start = set.path("startRow").asInt();
            int count = set.path("rowCount").asInt(); // 0 for the last set
            int before = kept.size();
            for (int i = start; i < (count == 0 ? all.size() : start + count); i++) {
                var result = results.get(all.get(i).path("lineNumber").asInt());
                if (result != null) {
                    kept.add(((ObjectNode) all.get(i)).<ObjectNode>set("result", result));
                }
            }
            if (kept.size() > before) {
                keptSets.add(((ObjectNode) set).put("startRow", before).put("rowCount", kept.size() - before));
            }
        }
        if (!kept.isEmpty()) {
            table.set("rows", kept);
            table.set("dataSetDescriptors", keptSets);
        }
    }
}

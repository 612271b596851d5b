package turtlelab.checker.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import turtlelab.checker.result.CheckVerdict;
import turtlelab.checker.result.Counterexample;

/** A machine-readable report. */
public final class JsonReport {
    private JsonReport() {}

    public static ObjectNode of(CheckVerdict verdict) {
        var timeline = verdict.timeline();
        var json =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("verdict", jsonName(verdict.validity()))
                        .put("reason", verdict.reason())
                        .put("seconds", timeline.length() / 1e9)
                        .put("operations", timeline.operations())
                        .put("unanswered", timeline.unsuccessful())
                        .put("faults", timeline.faults().size())
                        .put("elections", timeline.elections());
        var guarantees = json.putObject("promises");
        for (var result : verdict.results()) {
            var guarantee =
                    guarantees
                            .putObject(jsonName(result.guarantee()))
                            .put("standing", jsonName(result.validity()))
                            .put("grounds", result.details());
            add(result.violations(), guarantee.putArray("breaches"));
        }
        add(verdict.allowedAnomalies(), json.putArray("surprises"));
        return json;
    }

    private static void add(List<Counterexample> examples, ArrayNode to) {
        for (var example : examples) {
            example.lines()
                    .forEach(
                            to.addObject().put("what", example.description()).putArray("lines")
                                    ::add);
        }
    }

    private static String jsonName(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}

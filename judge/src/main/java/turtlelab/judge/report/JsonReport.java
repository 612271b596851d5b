package turtlelab.judge.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import turtlelab.judge.verdict.Exhibit;
import turtlelab.judge.verdict.Verdict;

/**
 * A machine-readable report.
 */
public final class JsonReport {
    private JsonReport() {}

    public static ObjectNode of(Verdict verdict) {
        var course = verdict.course();
        var json =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("verdict", word(verdict.standing()))
                        .put("reason", verdict.reason())
                        .put("seconds", course.length() / 1e9)
                        .put("operations", course.operations())
                        .put("unanswered", course.unanswered())
                        .put("faults", course.faults().size())
                        .put("elections", course.elections());
        var promises = json.putObject("promises");
        for (var ruling : verdict.rulings()) {
            var promise =
                    promises.putObject(word(ruling.promise()))
                            .put("standing", word(ruling.standing()))
                            .put("grounds", ruling.grounds());
            add(ruling.breaches(), promise.putArray("breaches"));
        }
        add(verdict.surprises(), json.putArray("surprises"));
        return json;
    }

    private static void add(List<Exhibit> exhibits, ArrayNode to) {
        for (var exhibit : exhibits) {
            exhibit.lines()
                    .forEach(to.addObject().put("what", exhibit.sentence()).putArray("lines")::add);
        }
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}

package turtlelab.checker.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.result.CheckVerdict;
import turtlelab.checker.result.Counterexample;
import turtlelab.checker.result.RunImpact;
import turtlelab.checker.result.RunTimeline;

/** A machine-readable report. */
public final class JsonReport {
    private JsonReport() {}

    public static ObjectNode of(CheckVerdict verdict) {
        var timeline = verdict.timeline();
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("verdict", jsonName(verdict.validity()))
                .put("reason", verdict.reason())
                .put("seconds", timeline.length() / 1e9)
                .put("operations", timeline.operations())
                .put("unanswered", timeline.unsuccessful())
                .put("faults", timeline.faults().size())
                .put("elections", timeline.elections());
        addOrigin(timeline.begin(), json);
        addTimeline(timeline, json);
        addImpact(verdict.impact(), json);
        var guarantees = json.putObject("promises");
        for (var result : verdict.results()) {
            var guarantee = guarantees
                    .putObject(jsonName(result.guarantee()))
                    .put("standing", jsonName(result.validity()))
                    .put("grounds", result.details());
            add(verdict, result.violations(), guarantee.putArray("breaches"));
        }
        verdict.firstViolation().ifPresent(it -> fill(verdict, it, json.putObject("firstViolation")));
        add(verdict, verdict.allowedAnomalies(), json.putArray("surprises"));
        return json;
    }

    private static void addOrigin(HistoryLine.Begin begin, ObjectNode json) {
        if (!begin.command().isEmpty()) {
            json.put("started", begin.started()).put("seed", begin.seed()).put("command", begin.command());
            begin.versions().forEach(json.putArray("versions")::add);
        }
    }

    private static void addTimeline(RunTimeline timeline, ObjectNode json) {
        var outages = json.putObject("longestUnavailability").put("reads", 0.0).put("writes", 0.0);
        timeline.outages().forEach(it -> outages.put(it.name(), (it.to() - it.from()) / 1e9));
        var over = json.putObject("timeline");
        var samples = over.putArray("samples");
        for (var it : timeline.samples()) {
            addInterval(it.from(), it.to(), samples)
                    .put("requests", it.requests())
                    .put("errors", it.errors())
                    .put("p50Millis", it.median() / 1e6)
                    .put("p99Millis", it.p99() / 1e6);
        }
        var faults = over.putArray("faults");
        timeline.faults().forEach(it -> addInterval(it.from(), it.to(), faults).put("fault", it.name()));
        var steps = over.putArray("steps");
        timeline.steps().forEach(it -> addInterval(it.from(), it.to(), steps).put("step", it.name()));
        var leaders = over.putArray("leaders");
        timeline.leaders()
                .forEach(it -> addInterval(it.from(), it.to(), leaders).put("member", it.name()));
    }

    private static void addImpact(RunImpact impact, ObjectNode json) {
        impact.command()
                .ifPresent(it -> json.putObject("run")
                        .put("command", it.text())
                        .put("from", it.from() / 1e9)
                        .put("to", it.to() / 1e9)
                        .put("failure", it.failure()));
        impact.loss()
                .ifPresent(it -> addFigure("lostWrites", it.causes(), json)
                        .put("lost", it.lost())
                        .put("acknowledged", it.acknowledged())
                        .put("unread", it.unread()));
        var outage = impact.outage().orElse(new RunImpact.Outage(0, 0, List.of()));
        addFigure("longestOutage", outage.causes(), json)
                .put("seconds", outage.length() / 1e9)
                .put("from", outage.from() / 1e9);
        impact.tolerance()
                .ifPresent(it -> addFigure("lowestTolerance", it.causes(), json)
                        .put("failures", it.failures())
                        .put("working", it.working())
                        .put("voters", it.voters())
                        .put("from", it.from() / 1e9)
                        .put("to", it.to() / 1e9));
    }

    private static ObjectNode addFigure(String name, List<String> causes, ObjectNode json) {
        var figure = json.putObject(name);
        causes.forEach(figure.putArray("steps")::add);
        return figure;
    }

    private static ObjectNode addInterval(long from, long to, ArrayNode array) {
        return array.addObject().put("from", from / 1e9).put("to", to / 1e9);
    }

    private static void add(CheckVerdict verdict, List<Counterexample> examples, ArrayNode to) {
        examples.forEach(it -> fill(verdict, it, to.addObject()));
    }

    private static void fill(CheckVerdict verdict, Counterexample example, ObjectNode json) {
        json.put("kind", example.kind().toString()).put("what", example.description());
        example.lines().forEach(json.putArray("lines")::add);
        var evidence = json.putArray("evidence");
        for (var cited : CitedLine.in(verdict, example)) {
            addInterval(cited.interval().from(), cited.interval().to(), evidence)
                    .put("line", cited.number())
                    .put("text", cited.line().toString());
        }
    }

    private static String jsonName(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}

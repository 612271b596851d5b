package turtlelab.classroom.incident;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;

/** A text and JSON report of an attempt. It hides the cause while the attempt is open. */
public record IncidentReport(AttemptRecord history) {
    private static final String INDENT = "  ";

    /**
     * The pager's message, the clock and the points so far.
     *
     * @param gauges sentences about what clients see now
     */
    public List<String> pager(List<String> gauges, int width) {
        var attempt = history.shift();
        var out = new WrappedText(width);
        out.text("PAGER  ", attempt.incident().headline());
        out.text("       ", attempt.incident().pager());
        out.line("");
        gauges.forEach(it -> out.text("", it));
        attempt.hints().forEach(it -> out.text("Hint: ", it));
        points(out, "Points so far");
        return out.lines();
    }

    /** Renders the root cause, the timeline and the lessons learned. */
    public List<String> debrief(int width) {
        var attempt = history.shift();
        var debrief = attempt.incident().debrief();
        var out = new WrappedText(width);
        out.text(attempt.name() + ": ", attempt.incident().headline());
        part(out, "Root cause", debrief.cause());
        out.heading("Timeline");
        for (var entry : new IncidentTimeline(history).entries()) {
            out.text("%7s  ".formatted(WrappedText.clock(entry.at())), entry.what());
        }
        out.heading("How to see it");
        for (var symptom : debrief.symptoms()) {
            out.line(INDENT + symptom.command());
            out.text(INDENT.repeat(3), symptom.shows());
        }
        part(out, "The repair", debrief.repair());
        part(out, "What would have made it worse", debrief.worse());
        points(out, "Points");
        return out.lines();
    }

    private static void part(WrappedText out, String heading, String text) {
        out.heading(heading);
        out.text(INDENT, text);
    }

    private void points(WrappedText out, String heading) {
        var score = IncidentScore.of(history);
        out.line("");
        out.text(
                "",
                "Clock %s, steps %d, %d s without service. Par is %s."
                        .formatted(
                                WrappedText.clock(history.millis()),
                                history.changes(),
                                history.secondsWithoutService(0),
                                history.shift().incident().par()));
        out.line("%s: %d of %d".formatted(heading, score.points(), IncidentScore.FULL));
        score.costs().forEach(it -> out.text("%6d  ".formatted(-it.points()), it.reason()));
    }

    public ObjectNode json() {
        var attempt = history.shift();
        var incident = attempt.incident();
        boolean isOpen = history.state() == AttemptRecord.State.OPEN;
        var json = JsonNodeFactory.instance.objectNode();
        if (!isOpen || !attempt.blind()) {
            json.put("name", attempt.name());
        }
        json.put("state", history.outcome().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        json.put("headline", incident.headline()).put("pager", incident.pager());
        json.put("seconds", history.millis() / 1000).put("steps", history.changes());
        json.put("parSeconds", incident.par().millis() / 1000);
        json.put("parSteps", incident.par().steps());
        json.put("secondsWithoutService", history.secondsWithoutService(0));
        attempt.hints().forEach(json.putArray("hints")::add);
        var score = IncidentScore.of(history);
        var costs = json.put("points", score.points()).putArray("costs");
        for (var cost : score.costs()) {
            costs.addObject().put("points", cost.points()).put("reason", cost.reason());
        }
        if (!isOpen) {
            reveal(json);
        }
        return json;
    }

    private void reveal(ObjectNode json) {
        var debrief = history.shift().incident().debrief();
        json.put("lostWrites", history.lost()).put("cause", debrief.cause());
        json.put("repair", debrief.repair()).put("worse", debrief.worse());
        var signs = json.putArray("signs");
        for (var symptom : debrief.symptoms()) {
            signs.addObject().put("command", symptom.command()).put("shows", symptom.shows());
        }
        var timeline = json.putArray("timeline");
        for (var entry : new IncidentTimeline(history).entries()) {
            timeline.addObject().put("millis", entry.at()).put("what", entry.what());
        }
    }
}

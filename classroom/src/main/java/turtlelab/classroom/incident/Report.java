package turtlelab.classroom.incident;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;

/**
 * A text and JSON report of an attempt. It hides the cause while the attempt is open.
 */
public record Report(Account account) {
    private static final String INDENT = "  ";

    /**
     * The pager's message, the clock and the points so far.
     *
     * @param gauges sentences about what clients see now
     */
    public List<String> pager(List<String> gauges, int width) {
        var shift = account.shift();
        var sheet = new Sheet(width);
        sheet.text("PAGER  ", shift.incident().headline());
        sheet.text("       ", shift.told(shift.incident().pager()));
        sheet.line("");
        gauges.forEach(it -> sheet.text("", it));
        shift.hints().forEach(it -> sheet.text("Hint: ", it));
        points(sheet, "Points so far");
        return sheet.lines();
    }

    /**
 * Renders the root cause, the timeline and the lessons learned.
 */
    public List<String> debrief(int width) {
        var shift = account.shift();
        var debrief = shift.incident().debrief();
        var sheet = new Sheet(width);
        sheet.text(shift.name() + ": ", shift.incident().headline());
        part(sheet, "Root cause", debrief.cause());
        sheet.heading("Timeline");
        for (var moment : new Timeline(account).moments()) {
            sheet.text("%7s  ".formatted(Sheet.clock(moment.at())), moment.what());
        }
        sheet.heading("How to see it");
        for (var sign : debrief.signs()) {
            sheet.line(INDENT + shift.told(sign.command()));
            sheet.text(INDENT.repeat(3), shift.told(sign.shows()));
        }
        part(sheet, "The repair", debrief.repair());
        part(sheet, "What would have made it worse", debrief.worse());
        points(sheet, "Points");
        return sheet.lines();
    }

    private void part(Sheet sheet, String heading, String text) {
        sheet.heading(heading);
        sheet.text(INDENT, account.shift().told(text));
    }

    private void points(Sheet sheet, String heading) {
        var score = Score.of(account);
        sheet.line("");
        sheet.text(
                "",
                "Clock %s, steps %d, %d s without service. Par is %s."
                        .formatted(
                                Sheet.clock(account.millis()),
                                account.changes(),
                                account.secondsWithoutService(0),
                                account.shift().incident().par()));
        sheet.line("%s: %d of %d".formatted(heading, score.points(), Score.FULL));
        score.costs().forEach(it -> sheet.text("%6d  ".formatted(-it.points()), it.reason()));
    }

    public ObjectNode json() {
        var shift = account.shift();
        var incident = shift.incident();
        boolean isOpen = account.state() == Account.State.OPEN;
        var json = JsonNodeFactory.instance.objectNode();
        if (!isOpen || !shift.blind()) {
            json.put("name", shift.name());
        }
        json.put("state", account.state().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        json.put("headline", incident.headline()).put("pager", shift.told(incident.pager()));
        json.put("seconds", account.millis() / 1000).put("steps", account.changes());
        json.put("parSeconds", incident.par().millis() / 1000);
        json.put("parSteps", incident.par().steps());
        json.put("secondsWithoutService", account.secondsWithoutService(0));
        shift.hints().forEach(json.putArray("hints")::add);
        var score = Score.of(account);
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
        var shift = account.shift();
        var debrief = shift.incident().debrief();
        json.put("lostWrites", account.lost()).put("cause", shift.told(debrief.cause()));
        json.put("repair", shift.told(debrief.repair())).put("worse", shift.told(debrief.worse()));
        var signs = json.putArray("signs");
        for (var sign : debrief.signs()) {
            signs.addObject()
                    .put("command", shift.told(sign.command()))
                    .put("shows", shift.told(sign.shows()));
        }
        var timeline = json.putArray("timeline");
        for (var moment : new Timeline(account).moments()) {
            timeline.addObject().put("millis", moment.at()).put("what", moment.what());
        }
    }
}

package turtlelab.classroom.incident;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import turtlelab.join.text.Printable;

/**
 * The events of an attempt, in order.
 */
public record Timeline(Account account) {
    private static final int LONGEST_COMMAND = 120;

    /**
 * A timeline entry, timed in milliseconds since the start.
 */
    public record Moment(long at, String what) {}

    public List<Moment> moments() {
        var shift = account.shift();
        var sign = shift.incident().debrief().signs().getFirst();
        var all = new ArrayList<Moment>();
        all.add(
                new Moment(
                        0,
                        "The pager rings. From now on `%s` shows the cause."
                                .formatted(shift.told(sign.command()))));
        account.outages().forEach(it -> all.addAll(of(it)));
        var first = firstSight();
        account.steps().forEach(it -> all.add(of(it, first.equals(Optional.of(it)))));
        shift.remarks().forEach(it -> all.add(of(it)));
        all.add(
                new Moment(
                        account.millis(),
                        account.state() == Account.State.GIVEN_UP ? "Given up." : "Finished."));
        return all.stream().sorted(Comparator.comparingLong(Moment::at)).toList();
    }

    /**
 * The learner's first command that revealed a symptom.
 */
    private Optional<Step> firstSight() {
        var signs = account.shift().incident().debrief().signs();
        return account.steps().stream().filter(it -> signs.stream().anyMatch(it::sees)).findFirst();
    }

    private List<Moment> of(Outage outage) {
        var begins = new Moment(outage.from(), "No write is acknowledged.");
        long seconds = (outage.to() - outage.from()) / 1000;
        return outage.to() >= account.millis()
                ? List.of(begins)
                : List.of(
                        begins,
                        new Moment(outage.to(), "Writes are back after %d s.".formatted(seconds)));
    }

    private static Moment of(Step step, boolean isFirstSight) {
        var typed = Printable.line(String.join(" ", step.words()));
        var shown =
                typed.length() > LONGEST_COMMAND
                        ? typed.substring(0, LONGEST_COMMAND) + "…"
                        : typed;
        var mark = step.changes() ? " [step]" : isFirstSight ? " [first sign]" : "";
        return new Moment(step.at(), "labctl " + shown + mark);
    }

    private static Moment of(Shift.Remark remark) {
        return new Moment(
                remark.at(),
                switch (remark.kind()) {
                    case HINT -> "Hint: " + remark.text();
                    case TOO_EARLY, LOSS -> "Not finished: " + remark.text();
                    case SOLUTION -> "labctl runs the solution.";
                });
    }
}

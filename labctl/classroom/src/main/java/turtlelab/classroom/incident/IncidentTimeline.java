package turtlelab.classroom.incident;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import turtlelab.common.text.Printable;

/** The events of an attempt, in order. */
public record IncidentTimeline(AttemptRecord history) {
    private static final int MAX_COMMAND_LENGTH = 120;

    /** A timeline entry, timed in milliseconds since the start. */
    public record Entry(long at, String what) {}

    public List<Entry> entries() {
        var attempt = history.shift();
        var symptom = attempt.incident().debrief().symptoms().getFirst();
        var all = new ArrayList<Entry>();
        all.add(new Entry(0, "The pager rings. From now on `%s` shows the cause.".formatted(symptom.command())));
        history.outages().forEach(it -> all.addAll(of(it)));
        var first = firstSymptom();
        history.steps().forEach(it -> all.add(of(it, first.equals(Optional.of(it)))));
        attempt.remarks().forEach(it -> all.add(of(it)));
        all.add(new Entry(
                history.millis(), history.outcome() == AttemptRecord.State.GIVEN_UP ? "Given up." : "Finished."));
        return all.stream().sorted(Comparator.comparingLong(Entry::at)).toList();
    }

    /** The participant's first command that revealed a symptom. */
    private Optional<IncidentStep> firstSymptom() {
        var signs = history.shift().incident().debrief().symptoms();
        return history.steps().stream()
                .filter(it -> signs.stream().anyMatch(it::reveals))
                .findFirst();
    }

    private List<Entry> of(Outage outage) {
        var begins = new Entry(outage.from(), "No write is acknowledged.");
        long seconds = (outage.to() - outage.from()) / 1000;
        return outage.to() >= history.millis()
                ? List.of(begins)
                : List.of(begins, new Entry(outage.to(), "Writes are back after %d s.".formatted(seconds)));
    }

    private Entry of(IncidentStep step, boolean isFirstSymptom) {
        if (!step.servedBy().isEmpty()) {
            return new Entry(
                    step.at(), "%s, served by %s [step]".formatted(step.words().getLast(), step.servedBy()));
        }
        var typed = Printable.line(String.join(" ", step.words()));
        var shown = typed.length() > MAX_COMMAND_LENGTH ? typed.substring(0, MAX_COMMAND_LENGTH) + "…" : typed;
        var mark = history.counts(step) ? " [step]" : isFirstSymptom ? " [first sign]" : "";
        return new Entry(step.at(), (typed.startsWith("curl ") ? "" : "labctl ") + shown + mark);
    }

    private static Entry of(IncidentAttempt.Remark remark) {
        return new Entry(
                remark.at(),
                switch (remark.kind()) {
                    case HINT -> "Hint: " + remark.text();
                    case TOO_EARLY, LOSS -> "Not finished: " + remark.text();
                    case SOLUTION -> "labctl runs the solution.";
                });
    }
}

package turtlelab.features.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.labctl.timeline.Timeline;
import turtlelab.labctl.timeline.TimelineEvent;
import turtlelab.labctl.timeline.TimelineText;

/** A check of the order of two lines of output, which looks at the timeline from the given time on. */
public record OrderInvariant(Timeline timeline, Duration since) {
    /** Fails unless both texts were printed, and the first line with the second text was not the earlier one. */
    public void require(String firstProcess, String firstText, String secondProcess, String secondText) {
        var second = find(secondProcess, secondText)
                .orElseThrow(() -> new AssertionError("%s has not printed \"%s\", so the invariant was not exercised"
                        .formatted(secondProcess, secondText)));
        var first = find(firstProcess, firstText);
        if (first.isPresent() && !second.precedes(first.get()) && !second.equals(first.get())) {
            return;
        }
        var text = "%s printed \"%s\" when %s had not printed \"%s\""
                .formatted(secondProcess, secondText, firstProcess, firstText);
        var lines = new ArrayList<>(List.of(second));
        first.ifPresent(lines::add);
        var to = first.map(TimelineEvent::at).orElse(timeline.now());
        throw timeline.fail(
                new Timeline.Violation(second.at(), to, List.of(firstProcess, secondProcess), text),
                TimelineText.cite(lines));
    }

    private Optional<TimelineEvent> find(String process, String text) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("every line has the empty text: name another");
        }
        var events = timeline.eventsOf(process);
        timeline.requireComplete(process, since);
        return events.stream()
                .filter(it -> it.kind() == TimelineEvent.Kind.OUTPUT && it.at().compareTo(since) >= 0)
                .filter(it -> it.text().contains(text))
                .findFirst();
    }
}

package turtlelab.classroom.picture;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import turtlelab.classroom.event.Event;

/**
 * A text rendering of the live view, for terminals.
 */
public record Screen(Picture picture) {
    /**
 * The column headings.
 */
    public static final List<String> HEADINGS =
            List.of("NAME", "TERM", "STATE", "WRITTEN", "COMMITTED", "APPLIED", "LOG", "FAULTS");

    private static final int STRIP = 6;
    private static final String UNKNOWN = "?";

    /**
 * Returns the lines above the table.
 */
    public List<String> head() {
        var summary = new Summary(picture).text();
        return picture.rate() >= 1
                ? List.of(summary)
                : List.of(summary, "(" + Narrator.pace(picture.rate()) + ")");
    }

    /** One for each node. */
    public List<List<String>> rows() {
        return picture.nodes().stream().map(this::row).toList();
    }

    private List<String> row(String name) {
        var log = picture.log(name);
        return List.of(
                name,
                number(picture.role(name).map(Event.Role::term)),
                state(name),
                number(log.flatMap(Event.Log::last)),
                number(log.map(Event.Log::commit)),
                number(log.map(Event.Log::applied)),
                log.map(Screen::strip).orElse(""),
                faults(name));
    }

    private String state(String name) {
        return switch (picture.condition(name)) {
            case STOPPED -> "stopped";
            case PAUSED -> "paused";
            case UNKNOWN -> "no response";
            case HEALTHY, UNHEALTHY -> picture.role(name).map(Screen::office).orElse(UNKNOWN);
        };
    }

    private static String office(Event.Role role) {
        return switch (role.role()) {
            case FOLLOWER -> role.leader().map(it -> "follows " + it).orElse("no leader");
            case ASKING -> "pre-candidate"; case LEADER, LEARNER, CANDIDATE -> role.role().name().toLowerCase(Locale.ROOT);
        };
    }

    /** The terms of the last entries; one that is written but not committed is in brackets. */
    private static String strip(Event.Log log) {
        return log.entries().stream()
                .skip(Math.max(0, log.entries().size() - STRIP))
                .map(it -> it.index() > log.commit() ? "(" + it.term() + ")" : "" + it.term())
                .collect(Collectors.joining(" "));
    }

    private String faults(String name) {
        return picture.faults().stream()
                .filter(it -> it.nodes().contains(name) || touches(it, name))
                .map(Event.Fault::kind)
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static boolean touches(Event.Fault fault, String name) {
        return fault.links().stream()
                .anyMatch(it -> it.from().equals(name) || it.to().equals(name));
    }

    private static String number(Optional<Long> known) {
        return known.map(String::valueOf).orElse(UNKNOWN);
    }

    /**
 * Formats an event for the timeline, if it belongs there. May contain untrusted text.
 */
    public static Optional<String> line(Event event) {
        return Optional.ofNullable(
                switch (event) {
                    case Event.Moment moment -> moment.text();
                    case Event.Key key ->
                            key.value()
                                    .map(it -> "put %s = %s".formatted(key.key(), it))
                                    .orElse("delete " + key.key());
                    case Event.Unlisted(long keys) -> "and %d more changes".formatted(keys);
                    default -> null;
                });
    }
}

package turtlelab.classroom.state;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import turtlelab.classroom.event.LabEvent;

/** A text rendering of the live view, for terminals. */
public record ViewTable(LabViewState view) {
    /** The column headings. */
    public static final List<String> HEADINGS =
            List.of("NAME", "TERM", "STATE", "WRITTEN", "COMMITTED", "APPLIED", "LOG", "FAULTS");

    private static final int TAIL_LENGTH = 6;
    private static final String UNKNOWN = "?";

    /** Returns the lines above the table. */
    public List<String> head() {
        var summary = new ViewCaption(view).text();
        return view.rate() >= 1
                ? List.of(summary)
                : List.of(summary, "(" + ChangeDescriber.describeRate(view.rate()) + ")");
    }

    /** One for each node. */
    public List<List<String>> rows() {
        return view.nodes().stream().map(this::row).toList();
    }

    private List<String> row(String name) {
        var log = view.log(name);
        return List.of(
                name,
                number(view.role(name).map(LabEvent.Role::term)),
                state(name),
                number(log.flatMap(LabEvent.Log::last)),
                number(log.map(LabEvent.Log::commit)),
                number(log.map(LabEvent.Log::applied)),
                log.map(ViewTable::logTail).orElse(""),
                faults(name));
    }

    private String state(String name) {
        return switch (view.condition(name)) {
            case STOPPED -> "stopped";
            case PAUSED -> "paused";
            case UNKNOWN -> "no response";
            case HEALTHY, UNHEALTHY -> view.role(name).map(ViewTable::roleLabel).orElse(UNKNOWN);
        };
    }

    private static String roleLabel(LabEvent.Role role) {
        return switch (role.role()) {
            case FOLLOWER -> role.leader().map(it -> "follows " + it).orElse("no leader");
            case ASKING -> "pre-candidate";
            case LEADER, LEARNER, CANDIDATE -> role.role().name().toLowerCase(Locale.ROOT);
        };
    }

    /** The terms of the last entries; one that is written but not committed is in brackets. */
    private static String logTail(LabEvent.Log log) {
        return log.entries().stream()
                .skip(Math.max(0, log.entries().size() - TAIL_LENGTH))
                .map(it -> it.index() > log.commit() ? "(" + it.term() + ")" : "" + it.term())
                .collect(Collectors.joining(" "));
    }

    private String faults(String name) {
        return view.faults().stream()
                .filter(it -> it.nodes().contains(name) || touches(it, name))
                .map(LabEvent.Fault::kind)
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static boolean touches(LabEvent.Fault fault, String name) {
        return fault.links().stream()
                .anyMatch(it -> it.from().equals(name) || it.to().equals(name));
    }

    private static String number(Optional<Long> known) {
        return known.map(String::valueOf).orElse(UNKNOWN);
    }

    /** Formats an event for the timeline, if it belongs there. May contain untrusted text. */
    public static Optional<String> line(LabEvent event) {
        return Optional.ofNullable(
                switch (event) {
                    case LabEvent.Moment moment -> moment.text();
                    case LabEvent.Key key ->
                        key.value()
                                .map(it -> "put %s = %s".formatted(key.key(), it))
                                .orElse("delete " + key.key());
                    case LabEvent.Unlisted(long keys) -> "and %d more changes".formatted(keys);
                    default -> null;
                });
    }
}

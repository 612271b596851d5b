package turtlelab.classroom.action;

import java.util.List;
import java.util.Optional;

/** What the page of a hosted seat knows of its class. */
public record SeatOverview(int seat, String name, boolean handRaised, List<Item> agenda) {
    /** That of a view outside a class, or of a seat whose room does not respond. */
    public static final SeatOverview NONE = new SeatOverview(0, "", false, List.of());

    /**
     * One item of the agenda.
     *
     * @param name of a lesson, or the length of a break. An incident has none, since it would give the cause away
     * @param command the arguments of labctl that start it; empty for a break
     * @param current whether the trainer has offered it last
     */
    public record Item(String time, String kind, String name, String command, boolean current) {}

    /** The lesson or incident that follows this lesson on the agenda. */
    public Optional<Item> findAfter(String lesson) {
        return agenda.stream()
                .dropWhile(it -> !it.name().equals(lesson))
                .skip(1)
                .filter(it -> !it.command().isEmpty())
                .findFirst();
    }
}

package turtlelab.classroom.action;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Optional;

/** What the page of a hosted seat knows of its class. */
public record SeatOverview(int seat, String name, boolean handRaised, List<Item> agenda) {
    /** That of a view outside a class, or of a seat whose room does not respond. */
    public static final SeatOverview NONE = new SeatOverview(0, "", false, List.of());

    /**
     * One item of the agenda.
     *
     * @param name of a lesson or a talk, or the length of a break. That of an incident would give the cause away
     * @param command the arguments of labctl that start it; empty for a talk or a break
     * @param current whether the trainer has offered it last
     * @param title of a lesson or a talk; empty for other items, and in the room of an earlier release
     */
    public record Item(
            String time,
            String kind,
            String name,
            String command,
            boolean current,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String title) {}

    /** The lesson or incident that follows this lesson on the agenda. */
    public Optional<Item> findAfter(String lesson) {
        return agenda.stream()
                .dropWhile(it -> it.command().isEmpty() || !it.name().equals(lesson))
                .skip(1)
                .filter(it -> !it.command().isEmpty())
                .findFirst();
    }
}

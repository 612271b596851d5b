package turtlelab.classroom.lesson;

import java.time.LocalTime;
import java.util.List;
import java.util.Optional;

/**
 * The plan of a class, as loaded from its file.
 *
 * @param pack the name of a pack beside the file, whose lessons and incidents it may use
 */
public record Agenda(String title, LocalTime begin, Optional<String> pack, List<Item> items) {
    /** The name that stands for any incident, the same one for all. */
    public static final String RANDOM = "random";

    /**
     * A lesson, an incident or a break.
     *
     * @param name empty for a break
     * @param engine empty for the default
     * @param minutes empty for the author's estimate
     */
    public record Item(String kind, String name, String engine, Optional<Integer> minutes) {}
}

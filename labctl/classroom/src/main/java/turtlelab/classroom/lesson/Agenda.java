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

    /** The pattern of a pack's file name. */
    public static final String PACK_NAME = "[a-z0-9][a-z0-9-]*\\.zip";

    /**
     * A lesson, an incident, a talk or a break.
     *
     * @param name the title of a talk; empty for a break
     * @param engine empty for the default
     * @param minutes empty for the author's estimate
     * @param among the incidents that a random one is drawn from; empty for all
     */
    public record Item(String kind, String name, String engine, Optional<Integer> minutes, List<String> among) {}
}

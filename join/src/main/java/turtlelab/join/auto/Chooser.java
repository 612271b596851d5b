package turtlelab.join.auto;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * A deterministic policy for which host is added next and which is removed first, so all leaders agree. The two orders are reverses, so a cluster that grows and shrinks keeps its core members.
 */
public enum Chooser {
    /**
 * By name, as mgmt did in 2016.
 */
    ALPHABETICAL,
    /**
 * Adds the longest-standing volunteer first and removes the newest first.
 */
    OLDEST,
    /** Evenly over zones; within them the oldest. */
    ZONE_SPREAD,
    /**
 * Fewest recent failures first; the oldest breaks ties.
 */
    FEWEST_FLAPS;

    /**
 * Parses a name. mgmt's own chooser, which picked at random, maps to oldest.
 */
    public static Optional<Chooser> parse(String text) {
        if (text.equals("dynamicsize")) {
            return Optional.of(OLDEST);
        }
        for (var chooser : values()) {
            if (chooser.word().equals(text)) {
                return Optional.of(chooser);
            }
        }
        return Optional.empty();
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The names for messages. */
    public static String words() {
        return String.join(", ", List.of(values()).stream().map(Chooser::word).toList());
    }

    /**
 * The volunteer to add next, given the current members.
 */
    Optional<Volunteer> next(List<Volunteer> free, List<Volunteer> seated, Board board) {
        return free.stream().min(order(seated, board));
    }

    /**
 * The member to remove next.
 */
    Optional<Volunteer> last(List<Volunteer> leaving, List<Volunteer> seated, Board board) {
        return leaving.stream().max(order(seated, board));
    }

    private Comparator<Volunteer> order(List<Volunteer> seated, Board board) {
        var oldest = Comparator.comparingLong(Volunteer::since).thenComparing(Volunteer::name);
        ToLongFunction<Volunteer> crowd =
                it -> seated.stream().filter(other -> other.zone().equals(it.zone())).count();
        return switch (this) {
            case ALPHABETICAL -> Comparator.comparing(Volunteer::name);
            case OLDEST -> oldest;
            case ZONE_SPREAD -> Comparator.comparingLong(crowd).thenComparing(oldest);
            case FEWEST_FLAPS ->
                    Comparator.<Volunteer>comparingInt(it -> board.marks().flapsOf(it.name()))
                            .thenComparing(oldest);
        };
    }
}

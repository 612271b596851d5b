package turtlelab.common.membership.auto;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * A deterministic policy for which host is added next and which is removed first, so all leaders
 * agree. The two orders are reverses, so a cluster that grows and shrinks keeps its core members.
 */
public enum MemberChooser {
    /** By name, as mgmt did in 2016. */
    ALPHABETICAL,
    /** Adds the longest-standing volunteer first and removes the newest first. */
    OLDEST,
    /** Evenly over zones; within them the oldest. */
    ZONE_SPREAD,
    /** Fewest recent failures first; the oldest breaks ties. */
    FEWEST_FLAPS;

    /** Parses a name. mgmt's own chooser, which picked at random, maps to oldest. */
    public static Optional<MemberChooser> parse(String text) {
        if (text.equals("dynamicsize")) {
            return Optional.of(OLDEST);
        }
        for (var chooser : values()) {
            if (chooser.label().equals(text)) {
                return Optional.of(chooser);
            }
        }
        return Optional.empty();
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The names for messages. */
    public static String labels() {
        return String.join(
                ", ", List.of(values()).stream().map(MemberChooser::label).toList());
    }

    /** The volunteer to add next, given the current members. */
    Optional<Volunteer> next(List<Volunteer> free, List<Volunteer> members, AutoClusterState state) {
        return free.stream().min(order(members, state));
    }

    /** The member to remove next. */
    Optional<Volunteer> last(List<Volunteer> leaving, List<Volunteer> members, AutoClusterState state) {
        return leaving.stream().max(order(members, state));
    }

    private Comparator<Volunteer> order(List<Volunteer> members, AutoClusterState state) {
        var oldest = Comparator.comparingLong(Volunteer::since).thenComparing(Volunteer::name);
        ToLongFunction<Volunteer> zoneSize = it ->
                members.stream().filter(other -> other.zone().equals(it.zone())).count();
        return switch (this) {
            case ALPHABETICAL -> Comparator.comparing(Volunteer::name);
            case OLDEST -> oldest;
            case ZONE_SPREAD -> Comparator.comparingLong(zoneSize).thenComparing(oldest);
            case FEWEST_FLAPS ->
                Comparator.<Volunteer>comparingInt(it -> state.flags().flapsOf(it.name()))
                        .thenComparing(oldest);
        };
    }
}

package turtlelab.classroom.lesson;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** The two nodes that an incident's files call <code>{node}</code> and <code>{other}</code>. */
public record IncidentRoles(String node, String other) {
    /** The roles with which an incident is validated and listed. */
    public static final IncidentRoles DEFAULT = new IncidentRoles("turtle1", "turtle2");

    private static final List<String> CANDIDATES = List.of("turtle1", "turtle2", "turtle3");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(node|other)(\\.[a-z-]+|)}");

    /** Picks two of the first three nodes. */
    public static IncidentRoles draw(RandomGenerator random) {
        var names = new ArrayList<>(CANDIDATES);
        Collections.shuffle(names, random);
        return new IncidentRoles(names.get(0), names.get(1));
    }

    /** The roles of a stored attempt; version 0.1 also gave one to a fourth node. */
    public static IncidentRoles of(Map<String, String> cast) {
        var names = new ArrayList<>(CANDIDATES);
        var other = cast.getOrDefault("other", DEFAULT.other);
        names.remove(other);
        var node = cast.getOrDefault("node", "");
        return new IncidentRoles(names.contains(node) ? node : names.getFirst(), other);
    }

    public Map<String, String> toCast() {
        return Map.of("node", node, "other", other);
    }

    /** Replaces each role by its node's name, or by that node's placeholder. */
    public String assign(String text) {
        return PLACEHOLDER.matcher(text).replaceAll(found -> {
            var name = found.group(1).equals("node") ? node : other;
            return found.group(2).equals(".name") ? name : "{" + name + found.group(2) + "}";
        });
    }
}

package turtlelab.join.yaml;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/**
 * What a file says, each value as the text that was typed.
 *
 * @param lines of every key and every item of a list, by its place: {@code nodes[1].local}
 */
public record YamlTree(ObjectNode root, Map<String, Integer> lines) {

    /** The line of this place, else of what it stands in; 0 when nobody wrote any of it. */
    public int lineOf(String place) {
        var here = place;
        while (!here.isEmpty() && !lines.containsKey(here)) {
            int end = Math.max(here.lastIndexOf('.'), here.lastIndexOf('['));
            here = here.substring(0, Math.max(0, end));
        }
        return lines.getOrDefault(here, 0);
    }
}

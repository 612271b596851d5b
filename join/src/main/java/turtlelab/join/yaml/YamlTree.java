package turtlelab.join.yaml;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/**
 * A parsed YAML file, with every scalar kept as text.
 * @param lines the line of every key and list item, by path: {@code nodes[1].local}
 */
public record YamlTree(ObjectNode root, Map<String, Integer> lines) {

    /**
 * The line of this path or else of its nearest ancestor; 0 if the file has neither.
 */
    public int lineOf(String place) {
        var here = place;
        while (!here.isEmpty() && !lines.containsKey(here)) {
            int end = Math.max(here.lastIndexOf('.'), here.lastIndexOf('['));
            here = here.substring(0, Math.max(0, end));
        }
        return lines.getOrDefault(here, 0);
    }
}

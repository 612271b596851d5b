package turtlelab.common.yaml;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/**
 * A parsed YAML file, with every scalar kept as text.
 *
 * @param lines the line of every key and list item, by path: {@code nodes[1].local}
 */
public record YamlTree(ObjectNode root, Map<String, Integer> lines) {

    /** The line of this path or else of its nearest ancestor; 0 if the file has neither. */
    public int lineOf(String path) {
        var current = path;
        while (!current.isEmpty() && !lines.containsKey(current)) {
            int end = Math.max(current.lastIndexOf('.'), current.lastIndexOf('['));
            current = current.substring(0, Math.max(0, end));
        }
        return lines.getOrDefault(current, 0);
    }
}

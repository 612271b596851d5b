package turtlelab.classroom.lesson.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import turtlelab.classroom.lesson.Start;

/**
 * A parser for the {@code start} section of a lesson.
 */
final class Starts {
    private static final int MOST_NODES = 9;
    private static final List<String> KEYS =
            List.of(
                    "serve", "first", "engine", "relay", "nodes", "waiting", "keys", "leader",
                    "then");

    private Starts() {}

    static Start read(Part part) {
        part.allow(KEYS);
        int nodes = part.get("nodes").ifThere(it -> it.number(0, MOST_NODES)).orElse(0);
        if (nodes == 0 && part.get("keys").isThere()) {
            throw part.get("keys").wrong("keys need a cluster: add 'nodes: 3'");
        }
        return new Start(
                part.get("serve").items().stream().map(Lines::service).toList(),
                Lines.all(part.get("first")),
                choice(part, "engine", List.of("turtled", "etcd")),
                choice(part, "relay", List.of("peers", "all", "none")),
                nodes,
                waiting(part.get("waiting"), nodes),
                part.get("keys").texts(),
                part.get("leader").ifThere(it -> it.oneOf("running node", names(nodes))),
                Lines.all(part.get("then")));
    }

    /** The first one is the default. */
    private static String choice(Part part, String key, List<String> known) {
        return part.get(key).ifThere(it -> it.oneOf(key, known)).orElse(known.getFirst());
    }

    private static List<String> names(int nodes) {
        return IntStream.rangeClosed(1, nodes).mapToObj(number -> "turtle" + number).toList();
    }

    private static List<Map<String, String>> waiting(Part part, int nodes) {
        var waiting = new ArrayList<Map<String, String>>();
        for (var name : part.keys()) {
            int number = nodes + waiting.size() + 1;
            var node = part.get(name);
            if (number > MOST_NODES) {
                throw node.wrong("a lesson has at most %d nodes".formatted(MOST_NODES));
            }
            if (!name.equals("turtle" + number)) {
                throw node.wrong("nodes are numbered consecutively: call this one turtle" + number);
            }
            for (var flag : node.keys()) {
                if (!flag.matches("[a-z][a-z0-9-]*") || flag.matches(".*-(dir|file)")) {
                    throw node.get(flag).wrong("use a flag of turtled that names no file");
                }
            }
            waiting.add(node.texts());
        }
        return List.copyOf(waiting);
    }
}

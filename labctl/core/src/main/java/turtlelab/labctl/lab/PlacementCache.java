package turtlelab.labctl.lab;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The placement that each node's settings last gave. Every request asks for it, and parsing would slow a probe. */
final class PlacementCache {
    private final Map<String, CachedPlacement> byNode = new ConcurrentHashMap<>();

    private record CachedPlacement(String settings, NodePlacement placement) {}

    NodePlacement get(String node, String settings, Supplier<NodePlacement> parser) {
        var known = byNode.get(node);
        if (known == null || !known.settings().equals(settings)) {
            known = new CachedPlacement(settings, parser.get());
            byNode.put(node, known);
        }
        return known.placement();
    }
}

package turtlelab.labctl.lab.diagnosis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import turtlelab.common.client.KeyHash;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.text.Printable;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.client.NodeResult;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.HashComparison;

/** A comparison of the keys of members whose hashes differ, from which the user can tell which of them is right. */
final class KeyComparison {
    private static final int MAX_KEYS = 100_000;
    private static final int MAX_SHOWN = 10;
    private static final int MAX_TEXT = 40;

    /** A value as it is shown, with what else tells two apart. */
    record Value(String text, int hash, long modified) {
        static Value of(RemoteKeySpace.Item item) {
            return new Value(shorten(item.value()), item.base64Value().hashCode(), item.modified());
        }
    }

    private KeyComparison() {}

    /** Reads the keys that each of these nodes has hashed, and returns the lines that describe the differences. */
    static List<String> fetch(LiveLab lab, List<NodeSpec> nodes, HashComparison hashes) {
        var keys = new LinkedHashMap<String, Map<String, Value>>();
        for (var node : nodes) {
            var own = new HashMap<String, Value>();
            long revision = Optional.ofNullable(hashes.hashes().get(node))
                    .map(KeyHash::revision)
                    .orElse(0L);
            var result = lab.client(node)
                    .call(it -> it.keys().scan(revision, item -> {
                        own.put(item.key(), Value.of(item));
                        return own.size() <= MAX_KEYS;
                    }));
            if (result instanceof NodeResult.Failure<Boolean>(var reason)) {
                return List.of("The keys of %s could not be read: %s".formatted(node.name(), reason));
            }
            if (!result.orThrow()) {
                return List.of("The keys were not compared, since there are more than %d.".formatted(MAX_KEYS));
            }
            keys.put(node.name(), own);
        }
        return keys.isEmpty() ? List.of() : describe(keys);
    }

    /** A line for each of the first keys that differ, given the keys of each node by its name. */
    static List<String> describe(Map<String, Map<String, Value>> keys) {
        var all = new TreeSet<String>();
        keys.values().forEach(it -> all.addAll(it.keySet()));
        all.removeIf(
                key -> keys.values().stream().map(it -> it.get(key)).distinct().count() == 1);
        if (all.isEmpty()) {
            return List.of("Their current keys and values are equal, so only old revisions differ.");
        }
        var lines = new ArrayList<String>();
        for (var key : all.stream().limit(MAX_SHOWN).toList()) {
            var states = new ArrayList<String>();
            keys.forEach((node, own) -> states.add(describe(own.get(key)) + " on " + node));
            lines.add(Printable.line(key) + " is " + String.join(", ", states));
        }
        if (all.size() > MAX_SHOWN) {
            lines.add("%d more keys differ.".formatted(all.size() - MAX_SHOWN));
        }
        return lines;
    }

    private static String describe(@Nullable Value value) {
        return value == null ? "absent" : "\"%s\" (revision %d)".formatted(value.text(), value.modified());
    }

    /** Long values that differ only at their end must not look equal. */
    private static String shorten(String text) {
        return Printable.line(
                text.length() <= MAX_TEXT
                        ? text
                        : "%s… with hash %08x".formatted(text.substring(0, MAX_TEXT), text.hashCode()));
    }
}

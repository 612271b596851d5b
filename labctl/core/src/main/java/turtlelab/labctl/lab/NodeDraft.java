package turtlelab.labctl.lab;

import static java.util.Objects.requireNonNullElseGet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.setting.LabSettings;

/**
 * A node as written in {@code lab.yaml}; an omitted name or address is incremented from the
 * previous node's.
 */
record NodeDraft(
        @Nullable String name,
        @Nullable String local,
        @Nullable String vm,
        LabSettings settings,
        @Nullable String binary) {

    /** The default nodes. */
    static final List<NodeDraft> THREE =
            Collections.nCopies(3, new NodeDraft(null, null, null, LabSettings.NONE, null));

    /** Expands the short forms, a node count or a list of names, into a list of objects. */
    static JsonNode expand(JsonNode nodes) {
        if (nodes.isObject()) {
            return nodes; // rejected later, since it is not a list
        }
        var all = JsonNodeFactory.instance.arrayNode();
        if (nodes.isTextual()) {
            for (int i = count(nodes.asText()); i > 0; i--) {
                all.addObject();
            }
        }
        for (var node : nodes) {
            if (node.isTextual()) {
                all.addObject().set("name", node);
            } else if (node.isNull()) {
                all.addObject();
            } else {
                all.add(node);
            }
        }
        return all;
    }

    private static int count(String text) {
        if (!text.matches("[1-9][0-9]?")) {
            throw new IllegalArgumentException(
                    "'%s' is not valid: use 1, 3, 5 or 7, or a list of names: [a, b, c]".formatted(text));
        }
        return Integer.parseInt(text);
    }

    /** The nodes that these describe. */
    static List<NodeSpec> nodes(List<NodeDraft> drafts) {
        var nodes = new ArrayList<NodeSpec>();
        for (var draft : drafts) {
            try {
                nodes.add(draft.after(nodes));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("nodes[%d]: %s".formatted(nodes.size(), e.getMessage()), e);
            }
        }
        return nodes;
    }

    private NodeSpec after(List<NodeSpec> nodes) {
        return new NodeSpec(
                requireNonNullElseGet(name, () -> NodeNumbering.nextName(nodes)),
                requireNonNullElseGet(local, () -> NodeNumbering.nextAddress(nodes, NodeSpec::local)),
                requireNonNullElseGet(vm, () -> NodeNumbering.nextAddress(nodes, NodeSpec::vm)));
    }
}

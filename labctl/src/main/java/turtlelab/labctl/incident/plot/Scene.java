package turtlelab.labctl.incident.plot;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.client.NodeStatus;
import turtlelab.labctl.incident.shop.Ledger;
import turtlelab.labctl.incident.shop.Store;
import turtlelab.labctl.lab.LiveLab;

/**
 * The lab of an incident and the nodes involved.
 * @param books the directory of the shop's order log and cache
 * @param node the node that the incident is about
 * @param other the node that the canary uses first
 */
public record Scene(LiveLab lab, Path books, NodeSpec node, NodeSpec other) {
    private static final String NODE = "node";
    private static final String OTHER = "other";

    /**
 * Restores a context from its roles; empty if the lab no longer has one of the nodes.
 */
    public static Optional<Scene> of(LiveLab lab, Path books, Map<String, String> cast) {
        var nodes = lab.lab().nodes();
        Function<String, Optional<NodeSpec>> actor =
                part -> nodes.stream().filter(it -> it.name().equals(cast.get(part))).findFirst();
        return actor.apply(NODE)
                .flatMap(node -> actor.apply(OTHER).map(it -> new Scene(lab, books, node, it)));
    }

    /**
 * The placeholder values for the incident's texts.
 */
    public Map<String, String> cast() {
        return Map.of(NODE, node.name(), OTHER, other.name(), "url", lab.endpoint(node));
    }

    public Store store(NodeSpec at) {
        return new Store(lab.client(at));
    }

    Optional<NodeStatus> status(NodeSpec at) {
        return lab.client(at).status().found();
    }

    boolean runs(NodeSpec at) {
        return lab.process(at).isPresent();
    }

    boolean hasLogged(NodeSpec at, String words) {
        return lab.lastLogLines(at, 200).stream().anyMatch(it -> it.contains(words));
    }

    /**
 * The commands that write the acknowledged orders missing on this node.
 */
    Stream<String> reorders(NodeSpec at) {
        var put = "ctl --endpoints %s put %s %s";
        return store(at).lacks(new Ledger(books).orders()).orElse(List.of()).stream()
                .map(it -> put.formatted(lab.endpoint(at), it.key(), it.value()));
    }

    /**
 * Returns the sentence if the condition holds.
 */
    static Optional<String> objection(boolean holds, String sentence) {
        return holds ? Optional.of(sentence) : Optional.empty();
    }
}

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
 * A lab in an incident.
 *
 * @param books the folder of the shop's ledger and cache
 * @param node the one that the incident is about
 * @param other the one that the canary begins with
 */
public record Scene(LiveLab lab, Path books, NodeSpec node, NodeSpec other) {
    private static final String NODE = "node";
    private static final String OTHER = "other";

    /** The one that has this cast; empty when the lab has lost one of its nodes. */
    public static Optional<Scene> of(LiveLab lab, Path books, Map<String, String> cast) {
        var nodes = lab.lab().nodes();
        Function<String, Optional<NodeSpec>> actor =
                part -> nodes.stream().filter(it -> it.name().equals(cast.get(part))).findFirst();
        return actor.apply(NODE)
                .flatMap(node -> actor.apply(OTHER).map(it -> new Scene(lab, books, node, it)));
    }

    /** The names for the incident's texts. */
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

    /** The commands that give this node the acknowledged orders that it lacks. */
    Stream<String> reorders(NodeSpec at) {
        var put = "ctl --endpoints %s put %s %s";
        return store(at).lacks(new Ledger(books).orders()).orElse(List.of()).stream()
                .map(it -> put.formatted(lab.endpoint(at), it.key(), it.value()));
    }

    /** The sentence, where the condition holds. */
    static Optional<String> objection(boolean holds, String sentence) {
        return holds ? Optional.of(sentence) : Optional.empty();
    }
}

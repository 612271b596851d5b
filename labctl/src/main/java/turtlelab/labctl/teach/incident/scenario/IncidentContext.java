package turtlelab.labctl.teach.incident.scenario;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.teach.canary.OrderLog;
import turtlelab.labctl.teach.canary.ShopStore;

/**
 * The lab of an incident and the nodes involved.
 *
 * @param shopDir the directory of the shop's order log and cache
 * @param node the node that the incident is about
 * @param other the node that the canary uses first
 */
public record IncidentContext(LiveLab lab, Path shopDir, NodeSpec node, NodeSpec other) {
    private static final String NODE = "node";
    private static final String OTHER = "other";

    /** Restores a context from its roles; empty if the lab no longer has one of the nodes. */
    public static Optional<IncidentContext> of(
            LiveLab lab, Path shopDir, Map<String, String> roles) {
        var nodes = lab.lab().nodes();
        Function<String, Optional<NodeSpec>> nodeOf =
                role -> nodes.stream().filter(it -> it.name().equals(roles.get(role))).findFirst();
        return nodeOf.apply(NODE)
                .flatMap(
                        node ->
                                nodeOf.apply(OTHER)
                                        .map(it -> new IncidentContext(lab, shopDir, node, it)));
    }

    /** The placeholder values for the incident's texts. */
    public Map<String, String> roles() {
        return Map.of(NODE, node.name(), OTHER, other.name(), "url", lab.endpoint(node));
    }

    public ShopStore store(NodeSpec at) {
        return new ShopStore(lab.client(at));
    }

    Optional<NodeStatus> status(NodeSpec at) {
        return lab.client(at).status().toOptional();
    }

    boolean runs(NodeSpec at) {
        return lab.process(at).isPresent();
    }

    boolean hasLogged(NodeSpec at, String text) {
        return lab.lastLogLines(at, 200).stream().anyMatch(it -> it.contains(text));
    }

    /** The commands that write the acknowledged orders missing on this node. */
    Stream<String> replayCommands(NodeSpec at) {
        var put = "ctl --endpoints %s put %s %s";
        return store(at).missing(new OrderLog(shopDir).orders()).orElse(List.of()).stream()
                .map(it -> put.formatted(lab.endpoint(at), it.key(), it.value()));
    }

    /** Returns the sentence if the condition holds. */
    static Optional<String> problemIf(boolean holds, String sentence) {
        return holds ? Optional.of(sentence) : Optional.empty();
    }
}

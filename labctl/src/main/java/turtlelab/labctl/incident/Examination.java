package turtlelab.labctl.incident;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.incident.plot.Plot;
import turtlelab.labctl.incident.plot.Scene;
import turtlelab.labctl.incident.shop.Ledger;
import turtlelab.labctl.incident.shop.Order;
import turtlelab.labctl.lab.look.Look;
import turtlelab.labctl.lab.look.NodeReport;

/**
 * The result of checking whether an incident is repaired.
 * @param trouble the first service problem, as a sentence that does not reveal the cause
 * @param lost acknowledged orders missing on a healthy node; checked only if there is no other problem
 */
public record Examination(Optional<String> trouble, List<Order> lost) {
    private static final int LEAST_VOTERS = 3;

    static Examination failed(String trouble) {
        return new Examination(Optional.of(trouble), List.of());
    }

    static Examination of(Plot plot, Scene scene) throws InterruptedException {
        var look = Look.settled(scene.lab());
        var healthy =
                look.reports().stream()
                        .filter(NodeReport::isHealthy)
                        .map(NodeReport::node)
                        .toList();
        if (healthy.stream().noneMatch(it -> scene.store(it).put("shop/open", "yes"))) {
            return failed("Service is not back: no turtle acknowledges a write.");
        }
        var trouble = plot.unrepaired(scene).or(() -> weakness(scene, look, healthy));
        return trouble.isPresent() ? failed(trouble.get()) : ofOrders(scene, healthy);
    }

    private static Optional<String> weakness(Scene scene, Look look, List<NodeSpec> healthy) {
        var witness = scene.lab().client(healthy.getFirst());
        int members = witness.members().found().map(List::size).orElse(0);
        int learners = witness.learners().found().map(List::size).orElse(0);
        if (!look.allMembersHealthy() || healthy.size() < members) {
            return Optional.of("Writes are acknowledged, but not every member is healthy.");
        }
        return members - learners < LEAST_VOTERS
                ? Optional.of(
                        "Writes are acknowledged, but it takes three voters to tolerate a failure.")
                : Optional.empty();
    }

    private static Examination ofOrders(Scene scene, List<NodeSpec> healthy) {
        var acknowledged = new Ledger(scene.books()).orders();
        var lost = new TreeMap<Integer, Order>();
        for (var node : healthy) {
            var lacks = scene.store(node).lacks(acknowledged);
            if (lacks.isEmpty()) {
                return failed("Service is not back: %s serves no read.".formatted(node.name()));
            }
            lacks.get().forEach(it -> lost.put(it.number(), it));
        }
        return new Examination(Optional.empty(), List.copyOf(lost.values()));
    }

    public boolean isPassed() {
        return trouble.isEmpty() && lost.isEmpty();
    }

    /**
 * The failure message of a check that did not pass.
 */
    String sentence(Path ledger) {
        return trouble.orElseGet(
                () ->
                        "Service is back, but lacks %d of the writes acknowledged in %s, first %s."
                                .formatted(lost.size(), ledger, lost.getFirst().key()));
    }
}

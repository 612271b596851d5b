package turtlelab.labctl.teach.incident;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.teach.canary.OrderLog;
import turtlelab.labctl.teach.canary.ShopOrder;
import turtlelab.labctl.teach.canary.ShopStore;
import turtlelab.labctl.teach.lesson.IncidentExercise;

/**
 * The result of checking whether an incident is repaired.
 *
 * @param problem the first service problem, as a sentence that does not reveal the cause
 * @param lost acknowledged orders missing on a healthy node; checked only if there is no other
 *     problem
 */
public record RepairCheck(Optional<String> problem, List<ShopOrder> lost) {
    private static final int MIN_VOTERS = 3;

    static RepairCheck failed(String problem) {
        return new RepairCheck(Optional.of(problem), List.of());
    }

    static RepairCheck of(LiveLab lab, IncidentExercise exercise, OrderLog orderLog) throws InterruptedException {
        var status = new ClusterProbe(lab).settle();
        var healthy = status.reports().stream()
                .filter(NodeReport::isHealthy)
                .map(NodeReport::node)
                .toList();
        if (healthy.stream().noneMatch(it -> new ShopStore(lab.client(it)).put("shop/open", "yes"))) {
            return failed("Service is not back: no turtle acknowledges a write.");
        }
        var problem = exercise.findProblem().or(() -> redundancyProblem(status));
        return problem.isPresent() ? failed(problem.get()) : ofOrders(lab, orderLog, healthy);
    }

    private static Optional<String> redundancyProblem(LabStatus status) {
        if (!status.isHealthy()) {
            return Optional.of("Writes are acknowledged, but not every member is healthy.");
        }
        return status.voters().count() < MIN_VOTERS
                ? Optional.of("Writes are acknowledged, but it takes three voters to tolerate a failure.")
                : Optional.empty();
    }

    private static RepairCheck ofOrders(LiveLab lab, OrderLog orderLog, List<NodeSpec> healthy) {
        var acknowledged = orderLog.orders();
        var lost = new TreeMap<Integer, ShopOrder>();
        for (var node : healthy) {
            var missing = new ShopStore(lab.client(node)).missing(acknowledged);
            if (missing.isEmpty()) {
                return failed("Service is not back: %s serves no read.".formatted(node.name()));
            }
            missing.get().forEach(it -> lost.put(it.number(), it));
        }
        return new RepairCheck(Optional.empty(), List.copyOf(lost.values()));
    }

    public boolean isPassed() {
        return problem.isEmpty() && lost.isEmpty();
    }

    /** The failure message of a check that did not pass. */
    String message(Path orderLog) {
        return problem.orElseGet(() -> "Service is back, but lacks %d of the writes acknowledged in %s, first %s."
                .formatted(lost.size(), orderLog, lost.getFirst().key()));
    }
}

package turtlelab.classroom.incident;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The verdict on whether an incident is repaired.
 *
 * @param problem the first problem of the service, as a sentence that does not reveal the cause
 * @param lost the acknowledged orders that a healthy node lacks; they count only if there is no other problem
 */
public record RepairVerdict(Optional<String> problem, List<ShopOrder> lost) {
    public static final RepairVerdict LAB_GONE =
            failed("Service is not back: the incident's lab is gone, and the acknowledged writes with it.");
    public static final RepairVerdict NO_WRITES = failed("Service is not back: no turtle acknowledges a write.");

    private static final int MIN_VOTERS = 3;

    /**
     * What was seen of a cluster that acknowledges writes.
     *
     * @param unmetCondition the message of the first of the incident's own conditions that does not hold
     */
    public record ServiceEvidence(Optional<String> unmetCondition, boolean isHealthy, long voters) {}

    /**
     * What a healthy node has of the acknowledged orders.
     *
     * @param missing empty if the node has served no read
     */
    public record OrderEvidence(String node, Optional<List<ShopOrder>> missing) {}

    private static RepairVerdict failed(String problem) {
        return new RepairVerdict(Optional.of(problem), List.of());
    }

    /** The verdict if the service has a problem. Otherwise it depends on the orders, which take longer to read. */
    public static Optional<RepairVerdict> ofService(ServiceEvidence service) {
        if (service.unmetCondition().isPresent()) {
            return Optional.of(failed(service.unmetCondition().get()));
        }
        if (!service.isHealthy()) {
            return Optional.of(failed("Writes are acknowledged, but not every member is healthy."));
        }
        if (service.voters() < MIN_VOTERS) {
            return Optional.of(failed("Writes are acknowledged, but it takes three voters to tolerate a failure."));
        }
        return Optional.empty();
    }

    /** The verdict on a service without a problem. An order is lost if any of the nodes lacks it. */
    public static RepairVerdict ofOrders(List<OrderEvidence> nodes) {
        var lost = new TreeMap<Integer, ShopOrder>();
        for (var node : nodes) {
            if (node.missing().isEmpty()) {
                return failed("Service is not back: %s serves no read.".formatted(node.node()));
            }
            node.missing().get().forEach(it -> lost.put(it.number(), it));
        }
        return new RepairVerdict(Optional.empty(), List.copyOf(lost.values()));
    }

    public boolean isPassed() {
        return problem.isEmpty() && lost.isEmpty();
    }

    /** The state in which giving up leaves the attempt. A repair that has lost writes keeps its other points. */
    public AttemptRecord.State stateAfterGivingUp() {
        return problem.isEmpty() ? AttemptRecord.State.REPAIRED : AttemptRecord.State.GIVEN_UP;
    }

    /**
     * The remark that a failed {@code finish} leaves in the attempt. A loss costs points even if it is made good later.
     *
     * @param incidentLosesOrders whether the incident itself has lost the orders from before the attempt began
     */
    public IncidentAttempt.Kind remarkFor(IncidentAttempt attempt, boolean incidentLosesOrders) {
        boolean isOwnLoss = lost.stream().anyMatch(it -> !incidentLosesOrders || it.at() > attempt.began());
        return isOwnLoss ? IncidentAttempt.Kind.LOSS : IncidentAttempt.Kind.TOO_EARLY;
    }

    /** The sentence that says why the check has not passed. It names the file of the acknowledged orders. */
    public String explain(String orderLog) {
        return problem.orElseGet(() -> "Service is back, but lacks %d of the writes acknowledged in %s, first %s."
                .formatted(lost.size(), orderLog, lost.getFirst().key()));
    }
}

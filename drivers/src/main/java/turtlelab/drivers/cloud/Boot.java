package turtlelab.drivers.cloud;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;

/**
 * A launcher that gives one node a running instance, whatever the state of its previous one.
 */
record Boot(Fleet fleet, NodeSpec node, Consumer<String> told) {
    static final Duration LIMIT = Duration.ofMinutes(5);

    /**
 * Requests an instance unless one exists; resends a request that got no response.
 */
    void order() {
        if (!fleet.await(LIMIT, this::isOrdered)) {
            throw failure(
                    "another instance uses the address %s: terminate it, or choose another in lab.yaml"
                            .formatted(node.vm()));
        }
    }

    private boolean isOrdered() {
        var open =
                look().stream()
                        .filter(it -> !it.is(Instance::isGone))
                        .map(Fleet.Seen::order)
                        .findFirst();
        if (open.isEmpty()) {
            return send(Order.fresh(node.name(), fleet.now()), true);
        }
        return !open.get().id().isEmpty() || send(open.get().again(fleet.now()), false);
    }

    private boolean send(Order order, boolean isFirst) {
        var orders = fleet.orders();
        told.accept("%s: launching an instance".formatted(node.name()));
        orders.note(order);
        try {
            orders.note(order.answered(fleet.ec2().run(orders.tag(), node, order.token())));
            return true;
        } catch (Refused e) {
            boolean isSpent = e.is("IdempotentInstanceTerminated");
            if (isSpent || (isFirst && e.didNothing())) {
                orders.close(order);
            }
            if (!isSpent && !e.is("InvalidIPAddress.InUse")) {
                throw e;
            }
            told.accept("%s: %s; trying again".formatted(node.name(), e.getMessage()));
            return false;
        }
    }

    /**
 * Waits until the instance is running, and starts it if it was stopped.
 */
    Instance awaitRunning() {
        var running = new ArrayList<Instance>();
        if (!fleet.await(LIMIT, () -> running.addAll(running()))) {
            throw failure(
                    "the instance of %s is not running after %d s"
                            .formatted(node.name(), LIMIT.toSeconds()));
        }
        return running.getFirst();
    }

    private List<Instance> running() {
        var seen = look();
        var shown = seen.stream().flatMap(it -> it.instance().stream()).toList();
        if (seen.stream().allMatch(it -> it.is(Instance::isGone))) {
            var reason =
                    shown.isEmpty()
                            ? "it is gone; run `labctl up` again"
                            : shown.getLast().reason();
            throw failure("the instance of %s did not come up: %s".formatted(node.name(), reason));
        }
        shown.stream().filter(Instance::isStopped).forEach(this::start);
        return shown.stream().filter(Instance::runs).toList();
    }

    private void start(Instance stopped) {
        told.accept("%s: starting %s, which was stopped".formatted(node.name(), stopped.id()));
        fleet.ec2().start(stopped.id());
    }

    private List<Fleet.Seen> look() {
        return fleet.look(List.of(node));
    }

    private static LabFailure failure(String message) {
        return new LabFailure(LabFailure.Kind.UNAVAILABLE, message);
    }
}

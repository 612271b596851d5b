package turtlelab.drivers.cloud;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Deadline;

/**
 * A lab's instances, tracked by reconciling its launch requests with what the API lists.
 */
record Fleet(Ec2 ec2, Orders orders, Ec2.Clocks clocks) {
    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final Duration ENDING = Duration.ofMinutes(10);

    /**
 * A launch request, and its instance if the API lists it.
 */
    record Seen(Order order, Optional<Instance> instance) {
        boolean is(Predicate<Instance> such) {
            return instance.filter(such).isPresent();
        }
    }

    Instant now() {
        return clocks.now().instant();
    }

    /**
 * Refreshes these nodes' launch requests. A terminated instance is returned one last time.
 */
    List<Seen> look(List<NodeSpec> nodes) {
        var shown = shown();
        var seen = new ArrayList<Seen>();
        for (var order : orders.of(nodes)) {
            var instance = shown.stream().filter(order::made).findFirst();
            var known = instance.map(it -> order.answered(it.id())).orElse(order);
            boolean hasVanished = instance.isEmpty() && order.isDue(now());
            if (hasVanished || instance.filter(Instance::hasEnded).isPresent()) {
                orders.close(order);
            } else if (!known.equals(order)) {
                orders.note(known);
            }
            if (!hasVanished) {
                seen.add(new Seen(known, instance));
            }
        }
        return seen;
    }

    /**
 * Lists by the lab's tag, which also finds unrecorded instances; by ID if the tag was removed.
 */
    private List<Instance> shown() {
        var open = orders.all();
        var shown = new ArrayList<>(ec2.tagged(orders.tag()));
        shown.stream()
                .filter(it -> !it.hasEnded() && open.stream().noneMatch(order -> order.made(it)))
                .forEach(it -> orders.note(new Order(it.node(), it.id(), it.id(), now())));
        for (var order : open) {
            if (!order.id().isEmpty() && shown.stream().noneMatch(order::made)) {
                shown.addAll(ec2.withId(order.id()));
            }
        }
        return shown;
    }

    /**
 * Terminates these nodes' instances and waits for confirmation.
 * @throws LabFailure if one is not confirmed; its request stays open
 */
    void end(List<NodeSpec> nodes) {
        if (!await(ENDING, () -> endOnce(nodes))) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "not confirmed terminated, and may still cost money: %s. Run `labctl down` again"
                            .formatted(orders.of(nodes)));
        }
    }

    /**
 * An error for one instance does not leave the others running.
 */
    private boolean endOnce(List<NodeSpec> nodes) {
        var left = look(nodes).stream().filter(it -> !it.is(Instance::hasEnded)).toList();
        var refusals = new ArrayList<Refused>();
        for (var seen : left) {
            try {
                if (!seen.order().id().isEmpty() && !seen.is(Instance::isGone)) {
                    ec2.terminate(seen.order().id());
                }
            } catch (Refused e) {
                refusals.add(e);
            }
        }
        if (!refusals.isEmpty()) {
            throw refusals.getFirst();
        }
        return left.isEmpty();
    }

    /**
 * Polls every few seconds; returns whether the condition became true in time.
 */
    boolean await(Duration limit, BooleanSupplier done) {
        try {
            return Deadline.in(limit, clocks.time()).await(PAUSE, done);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "interrupted: `labctl down` removes what was created");
        }
    }
}

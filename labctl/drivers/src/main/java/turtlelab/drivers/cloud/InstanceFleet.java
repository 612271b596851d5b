package turtlelab.drivers.cloud;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;

/** A lab's instances, tracked by reconciling its launch requests with what the API lists. */
record InstanceFleet(Ec2Client ec2, LaunchRequestStore requests, Ec2Client.Clocks clocks) {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration TERMINATE_TIMEOUT = Duration.ofMinutes(10);

    /** A launch request, and its instance if the API lists it. */
    record LaunchStatus(LaunchRequest request, Optional<Ec2Instance> instance) {
        boolean is(Predicate<Ec2Instance> condition) {
            return instance.filter(condition).isPresent();
        }
    }

    Instant now() {
        return clocks.now().instant();
    }

    /** Refreshes these nodes' launch requests. A terminated instance is returned one last time. */
    List<LaunchStatus> refresh(List<NodeSpec> nodes) {
        var listed = listed();
        var seen = new ArrayList<LaunchStatus>();
        for (var request : requests.of(nodes)) {
            var instance = listed.stream().filter(request::matches).findFirst();
            var known = instance.map(it -> request.withInstanceId(it.id())).orElse(request);
            boolean hasVanished = instance.isEmpty() && request.shouldBeVisible(now());
            if (hasVanished || instance.filter(Ec2Instance::isTerminated).isPresent()) {
                requests.close(request);
            } else if (!known.equals(request)) {
                requests.save(known);
            }
            if (!hasVanished) {
                seen.add(new LaunchStatus(known, instance));
            }
        }
        return seen;
    }

    /**
     * Lists by the lab's tag, which also finds unrecorded instances; by ID if the tag was removed.
     */
    private List<Ec2Instance> listed() {
        var open = requests.all();
        var listed = new ArrayList<>(ec2.tagged(requests.tag()));
        listed.stream()
                .filter(it -> !it.isTerminated() && open.stream().noneMatch(request -> request.matches(it)))
                .forEach(it -> requests.save(new LaunchRequest(it.node(), it.id(), it.id(), now())));
        for (var request : open) {
            if (!request.id().isEmpty() && listed.stream().noneMatch(request::matches)) {
                listed.addAll(ec2.withId(request.id()));
            }
        }
        return listed;
    }

    /**
     * Terminates these nodes' instances and waits for confirmation.
     *
     * @throws LabException if one is not confirmed; its request stays open
     */
    void terminate(List<NodeSpec> nodes) {
        if (!await(TERMINATE_TIMEOUT, () -> tryTerminate(nodes))) {
            throw LabException.unavailable(
                    "not confirmed terminated, and may still cost money: %s. Run `labctl down` again"
                            .formatted(requests.of(nodes)));
        }
    }

    /** An error for one instance does not leave the others running. */
    private boolean tryTerminate(List<NodeSpec> nodes) {
        var left = refresh(nodes).stream()
                .filter(it -> !it.is(Ec2Instance::isTerminated))
                .toList();
        var errors = new ArrayList<Ec2Exception>();
        for (var launchStatus : left) {
            try {
                if (!launchStatus.request().id().isEmpty() && !launchStatus.is(Ec2Instance::isGone)) {
                    ec2.terminate(launchStatus.request().id());
                }
            } catch (Ec2Exception e) {
                errors.add(e);
            }
        }
        if (!errors.isEmpty()) {
            throw errors.getFirst();
        }
        return left.isEmpty();
    }

    /** Polls every few seconds; returns whether the condition became true in time. */
    boolean await(Duration limit, BooleanSupplier done) {
        try {
            return Deadline.in(limit, clocks.time()).await(POLL_INTERVAL, done);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw LabException.unavailable("interrupted: `labctl down` removes what was created");
        }
    }
}

package turtlelab.drivers.cloud;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;

/** A launcher that gives one node a running instance, whatever the state of its previous one. */
record InstanceLauncher(InstanceFleet fleet, NodeSpec node, Consumer<String> progress) {
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Requests an instance unless one exists; resends a request that got no response. */
    void request() {
        if (!fleet.await(TIMEOUT, this::tryRequest)) {
            throw LabException.unavailable(
                    "another instance uses the address %s: terminate it, or choose another in lab.yaml"
                            .formatted(node.vm()));
        }
    }

    private boolean tryRequest() {
        var open = refresh().stream()
                .filter(it -> !it.is(Ec2Instance::isGone))
                .map(InstanceFleet.LaunchStatus::request)
                .findFirst();
        if (open.isEmpty()) {
            return send(LaunchRequest.fresh(node.name(), fleet.now()), true);
        }
        return !open.get().id().isEmpty() || send(open.get().resentAt(fleet.now()), false);
    }

    private boolean send(LaunchRequest request, boolean isFirst) {
        var requests = fleet.requests();
        var volumes = persistentVolumes();
        progress.accept("%s: launching an instance".formatted(node.name()));
        requests.save(request);
        try {
            var id = fleet.ec2().run(requests.tag(), node, request.token(), volumes);
            requests.save(request.withInstanceId(id));
            return true;
        } catch (Ec2Exception e) {
            boolean tokenUsed = e.hasCode("IdempotentInstanceTerminated");
            if (tokenUsed || (isFirst && e.hadNoEffect())) {
                requests.close(request);
            }
            if (!tokenUsed && !e.hasCode("InvalidIPAddress.InUse")) {
                throw e;
            }
            progress.accept("%s: %s; trying again".formatted(node.name(), e.getMessage()));
            return false;
        }
    }

    /** Credentials that may launch instances need not be allowed to describe images. */
    private List<EbsVolume> persistentVolumes() {
        try {
            return fleet.ec2().persistentVolumes();
        } catch (Ec2Exception e) {
            if (!e.isRejection()) {
                throw e;
            }
            progress.accept("%s: the image's volumes may outlive the instance, since %s"
                    .formatted(node.name(), e.getMessage()));
            return List.of();
        }
    }

    /** Waits until the instance is running, and starts it if it was stopped. */
    Ec2Instance awaitRunning() {
        var running = new ArrayList<Ec2Instance>();
        if (!fleet.await(TIMEOUT, () -> running.addAll(running()))) {
            throw LabException.unavailable(
                    "the instance of %s is not running after %d s".formatted(node.name(), TIMEOUT.toSeconds()));
        }
        return running.getFirst();
    }

    private List<Ec2Instance> running() {
        var statuses = refresh();
        var instances = statuses.stream().flatMap(it -> it.instance().stream()).toList();
        if (statuses.stream().allMatch(it -> it.is(Ec2Instance::isGone))) {
            var reason = instances.isEmpty()
                    ? "it is gone; run `labctl up` again"
                    : instances.getLast().reason();
            throw LabException.unavailable("the instance of %s did not come up: %s".formatted(node.name(), reason));
        }
        instances.stream().filter(Ec2Instance::isStopped).forEach(this::start);
        return instances.stream().filter(Ec2Instance::isRunning).toList();
    }

    private void start(Ec2Instance stopped) {
        progress.accept("%s: starting %s, which was stopped".formatted(node.name(), stopped.id()));
        fleet.ec2().start(stopped.id());
    }

    private List<InstanceFleet.LaunchStatus> refresh() {
        return fleet.refresh(List.of(node));
    }
}

package turtlelab.drivers.cloud;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.Register;
import turtlelab.drivers.exec.LabFailure;

/**
 * The files with the lab's tag and open launch requests. Both are written before they are sent.
 */
final class Orders {
    private final Register tag;
    private final Register open;
    private final String api;

    /**
 * Opens the store for this API endpoint, which is the file's first line.
 */
    Orders(Path state, String api) {
        this.tag = new Register(state.resolve("cloud-tag"));
        this.open = new Register(state.resolve("cloud-orders"));
        this.api = api;
    }

    /**
 * Whether a launch may ever have been requested.
 */
    boolean haveBegun() {
        return !tag.lines().isEmpty();
    }

    /**
 * The lab's unique tag, which exists from before its first instance until after its last.
 */
    String tag() {
        tag.locked(
                () -> {
                    if (!haveBegun()) {
                        tag.write(List.of(UUID.randomUUID().toString()));
                    }
                });
        return tag.lines().getFirst();
    }

    /**
 * The open requests.
 * @throws LabFailure if they were sent to another API, since this one would list none of them
 */
    List<Order> all() {
        var lines = open.lines();
        if (lines.size() > 1 && !lines.getFirst().equals(api)) {
            throw new LabFailure(
                    LabFailure.Kind.CONFIGURATION,
                    "this lab's instances are at %s: name that api in %s until the lab is down"
                            .formatted(lines.getFirst(), Profile.FILE));
        }
        return lines.stream().skip(1).map(Order::parse).toList();
    }

    List<Order> of(List<NodeSpec> nodes) {
        var names = nodes.stream().map(NodeSpec::name).toList();
        return all().stream().filter(it -> names.contains(it.node())).toList();
    }

    /**
 * Adds or updates a request.
 */
    void note(Order order) {
        replace(order, List.of(order.line()));
    }

    /**
 * Removes a request that has no instance left.
 */
    void close(Order order) {
        replace(order, List.of());
    }

    private void replace(Order order, List<String> by) {
        open.locked(
                () -> {
                    var lines = new ArrayList<>(List.of(api));
                    all().stream()
                            .filter(it -> !it.token().equals(order.token()))
                            .map(Order::line)
                            .forEach(lines::add);
                    lines.addAll(by);
                    open.write(lines);
                });
    }

    /**
 * Deletes the files; no request may be open.
 */
    void forget() {
        open.forget();
        tag.forget();
    }
}

package turtlelab.drivers.cloud;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.ResourceFile;
import turtlelab.drivers.exec.LabException;

/** The files with the lab's tag and open launch requests. Both are written before they are sent. */
final class LaunchRequestStore {
    private final ResourceFile tag;
    private final ResourceFile open;
    private final String api;

    /** Opens the store for this API endpoint, which is the file's first line. */
    LaunchRequestStore(Path state, String api) {
        this.tag = new ResourceFile(state.resolve("cloud-tag"));
        this.open = new ResourceFile(state.resolve("cloud-orders"));
        this.api = api;
    }

    /** Whether a launch may ever have been requested. */
    boolean exists() {
        return !tag.lines().isEmpty();
    }

    /** The lab's unique tag, which exists from before its first instance until after its last. */
    String tag() {
        tag.locked(() -> {
            if (!exists()) {
                tag.write(List.of(UUID.randomUUID().toString()));
            }
        });
        return tag.lines().getFirst();
    }

    /**
     * The open requests.
     *
     * @throws LabException if they were sent to another API, since this one would list none of them
     */
    List<LaunchRequest> all() {
        var lines = open.lines();
        if (lines.size() > 1 && !lines.getFirst().equals(api)) {
            throw LabException.invalid("this lab's instances are at %s: name that api in %s until the lab is down"
                    .formatted(lines.getFirst(), CloudProfile.FILE));
        }
        return lines.stream().skip(1).map(LaunchRequest::parse).toList();
    }

    List<LaunchRequest> of(List<NodeSpec> nodes) {
        var names = nodes.stream().map(NodeSpec::name).toList();
        return all().stream().filter(it -> names.contains(it.node())).toList();
    }

    /** Adds or updates a request. */
    void save(LaunchRequest request) {
        replace(request, List.of(request.line()));
    }

    /** Removes a request that has no instance left. */
    void close(LaunchRequest request) {
        replace(request, List.of());
    }

    private void replace(LaunchRequest request, List<String> by) {
        open.locked(() -> {
            var lines = new ArrayList<>(List.of(api));
            all().stream()
                    .filter(it -> !it.token().equals(request.token()))
                    .map(LaunchRequest::line)
                    .forEach(lines::add);
            lines.addAll(by);
            open.write(lines);
        });
    }

    /** Deletes the files; no request may be open. */
    void delete() {
        open.delete();
        tag.delete();
    }
}

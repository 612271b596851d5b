package turtlelab.node.app.auto;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import turtlelab.common.base.Json;

/**
 * The file that a host keeps next to its member's data: an ID that distinguishes it from another
 * process of the same name, and the cluster's last known endpoints, to reconnect without seeds.
 */
final class HostStateFile {
    private final Path file;
    private final String hostId;
    private List<String> endpoints;

    private HostStateFile(Path file, String hostId, List<String> endpoints) {
        this.file = file;
        this.hostId = hostId;
        this.endpoints = List.copyOf(endpoints);
    }

    static HostStateFile open(Path directory) throws IOException {
        var file = directory.resolve("host.json");
        Files.createDirectories(directory);
        var json = Json.read(Files.exists(file) ? Files.readString(file) : "{}");
        var hostId = json.path("mark").asText();
        return new HostStateFile(
                file, hostId.isEmpty() ? UUID.randomUUID().toString() : hostId, Json.texts(json.path("endpoints")));
    }

    String hostId() {
        return hostId;
    }

    List<String> endpoints() {
        return endpoints;
    }

    /** Saves the cluster's current endpoints. */
    void saveEndpoints(List<String> now) throws IOException {
        if (now.equals(endpoints) || now.isEmpty()) {
            return;
        }
        endpoints = List.copyOf(now);
        var text = Json.write(Map.of("mark", hostId, "endpoints", new ArrayList<>(now)));
        var temporary = file.resolveSibling("host.json.tmp");
        Files.writeString(temporary, text);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}

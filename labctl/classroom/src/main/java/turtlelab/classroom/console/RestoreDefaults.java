package turtlelab.classroom.console;

import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import turtlelab.classroom.command.ParsedCommand;

/**
 * The peer URLs for a {@code snapshot restore} that names none. etcd's default, localhost:2380, is outside the seat's
 * lab, and a member that joins the restored cluster would connect to it. The allow list checks the completed command.
 */
final class RestoreDefaults {
    private static final String CLUSTER = "initial-cluster";
    private static final String PEER_URLS = "initial-advertise-peer-urls";

    private RestoreDefaults() {}

    /**
     * The flags to add; none for another command.
     *
     * @param peerUrls those of the lab's nodes, by name
     */
    static List<String> findMissing(ParsedCommand command, SequencedMap<String, String> peerUrls) {
        var flags = new ArrayList<String>();
        if (!command.name().equals("v3 snapshot restore") || peerUrls.isEmpty()) {
            return flags;
        }
        var name = command.flag("name").orElse("default");
        var url = command.flag(PEER_URLS)
                .orElse(peerUrls.getOrDefault(name, peerUrls.firstEntry().getValue()));
        if (command.flag(CLUSTER).isEmpty()) {
            flags.add("--%s=%s=%s".formatted(CLUSTER, name, url));
        }
        if (command.flag(PEER_URLS).isEmpty()) {
            flags.add("--%s=%s".formatted(PEER_URLS, url));
        }
        return flags;
    }
}

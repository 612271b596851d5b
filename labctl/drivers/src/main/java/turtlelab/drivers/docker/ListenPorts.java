package turtlelab.drivers.docker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The ports on which a daemon listens inside its container. */
record ListenPorts(int client, int peer) {
    static final ListenPorts STANDARD = new ListenPorts(2379, 2380);

    /** Reads them from the node's settings file. */
    static ListenPorts read(Path settings) {
        try {
            var text = Files.readString(settings);
            return new ListenPorts(find(text, "CLIENT", STANDARD.client()), find(text, "PEER", STANDARD.peer()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int find(String settings, String kind, int standard) {
        var url = "ETCD_LISTEN_%s_URLS=\"?\\w+://[^:]+:([0-9]{1,5})".formatted(kind);
        var port = Pattern.compile(url).matcher(settings);
        return port.find() ? Integer.parseInt(port.group(1)) : standard;
    }
}

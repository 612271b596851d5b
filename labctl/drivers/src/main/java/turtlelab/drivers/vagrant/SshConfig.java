package turtlelab.drivers.vagrant;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * One host's entry in an {@code ssh_config(5)} file.
 *
 * @param hostName its address; empty if there is no entry
 */
record SshConfig(String hostName) {

    /** Reads the host's entry from this file. */
    static SshConfig read(Path file, String host) {
        try {
            return parse(Files.readString(file), host);
        } catch (IOException _) { // it was never written
            return new SshConfig("");
        }
    }

    static SshConfig parse(String text, String host) {
        boolean ours = false;
        for (var line : text.lines().map(String::strip).toList()) {
            if (line.startsWith("Host ")) {
                ours = line.equals("Host " + host);
            } else if (ours && line.startsWith("HostName ")) {
                return new SshConfig(line.substring("HostName ".length()));
            }
        }
        return new SshConfig("");
    }

    boolean isEmpty() {
        return hostName.isEmpty();
    }

    /** Whether it is reached through a port of this machine, as with VirtualBox. */
    boolean isForwarded() {
        return hostName.startsWith("127.");
    }
}

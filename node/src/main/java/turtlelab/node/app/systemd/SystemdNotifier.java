package turtlelab.node.app.systemd;

import java.io.IOException;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A notifier for the service manager that started this process: systemd, for units of {@code
 * Type=notify}. The protocol is {@code sd_notify(3)}: lines of text in one datagram to the socket
 * that {@code NOTIFY_SOCKET} names. Without that variable nothing is sent. Thread-safe.
 */
public final class SystemdNotifier {
    private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);
    private static final String SOCKET = "NOTIFY_SOCKET";

    private final String socket;

    private SystemdNotifier(String socket) {
        this.socket = socket;
    }

    /** Creates a notifier for the socket that this environment names, if any. */
    public static SystemdNotifier from(Map<String, String> environment) {
        return new SystemdNotifier(environment.getOrDefault(SOCKET, ""));
    }

    /**
     * Reports that the node listens. There may be no quorum yet: a unit that waited for one would
     * keep the next machine from being started.
     *
     * @param status one line for {@code systemctl status}
     */
    public void ready(String status) {
        send("READY=1\nSTATUS=" + status);
    }

    /** Reports that shutdown has begun. */
    public void stopping() {
        send("STOPPING=1");
    }

    /** A failure is only logged: the node serves its clients regardless. */
    private void send(String lines) {
        if (socket.isEmpty()) {
            return;
        }
        try {
            UnixDatagram.send(socket, lines);
        } catch (IOException e) {
            LOG.warn("could not send {} to the service manager: {}", first(lines), e.getMessage());
        }
    }

    private static String first(String lines) {
        return lines.lines().findFirst().orElse(lines);
    }
}

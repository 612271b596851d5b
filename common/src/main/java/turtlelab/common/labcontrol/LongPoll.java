package turtlelab.common.labcontrol;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.common.base.ChangeSignal;

/**
 * A request that the server holds back until its state has changed since the connection's previous one. The first of a
 * connection is answered at once. Servers of earlier releases answer {@link ControlSocketServer#NOT_UNDERSTOOD}.
 *
 * @param timeout when the server answers without a change, which shows that it is alive
 * @param request the ordinary request that it then answers
 */
public record LongPoll(Duration timeout, String request) {
    private static final Pattern SYNTAX = Pattern.compile("watch (\\d{1,5}) (.+)");

    /** Empty for any other request. */
    public static Optional<LongPoll> parse(String line) {
        var parts = SYNTAX.matcher(line);
        return parts.matches()
                ? Optional.of(new LongPoll(Duration.ofMillis(Long.parseLong(parts.group(1))), parts.group(2)))
                : Optional.empty();
    }

    /** Whether this failure is the response of a server that can only be polled. */
    public static boolean isUnsupported(IOException failure) {
        return ControlSocketServer.NOT_UNDERSTOOD.equals(failure.getMessage());
    }

    public String line() {
        return "watch " + timeout.toMillis() + " " + request;
    }

    /** Returns the ordinary request of any line; for a watch, only when it is due. */
    public static String awaitRequest(String line, ChangeSignal.Listener changes) throws IOException {
        var watch = parse(line);
        if (watch.isEmpty()) {
            return line;
        }
        try {
            var _ = changes.await(watch.get().timeout);
            return watch.get().request;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}

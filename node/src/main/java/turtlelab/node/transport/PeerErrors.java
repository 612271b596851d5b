package turtlelab.node.transport;

import io.netty.handler.timeout.ReadTimeoutException;
import java.net.ConnectException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import turtlelab.common.tls.TlsErrors;

/** A formatter of connection failures as short texts for the log. */
public final class PeerErrors {
    private static final String REFUSED = "connection refused";

    private PeerErrors() {}

    public static String of(@Nullable Throwable cause) {
        if (cause == null) {
            return "closed";
        }
        if (cause instanceof ReadTimeoutException) {
            return "read timed out";
        }
        var text = TlsErrors.describe(cause).orElse(cause.getMessage());
        if (cause instanceof ConnectException) {
            return text == null ? REFUSED : text.split(": ", 2)[0].toLowerCase(Locale.ROOT);
        }
        if (text == null) {
            return cause.getClass().getSimpleName();
        }
        return text.lines().findFirst().orElse(cause.getClass().getSimpleName());
    }
}

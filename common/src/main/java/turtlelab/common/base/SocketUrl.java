package turtlelab.common.base;

import java.net.UnixDomainSocketAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The URL of a Unix socket. Everything after the scheme is the file name: {@code
 * unix://pond.sock:1} is {@code pond.sock:1} in the working directory, and {@code unix:///run/pond}
 * is {@code /run/pond}. {@code unixs} is the same with TLS.
 */
public record SocketUrl(String scheme, String file) {
    /** Excludes {@code unix:2379}, where unix is a host name. */
    private static final Pattern FORM = Pattern.compile("(?i)(unixs?):(?://|(?!//|[0-9]+$))(\\P{Cntrl}+)");

    private static final Pattern HOST_AND_PORT = Pattern.compile("([A-Za-z0-9.-]+):[0-9]+");

    /** Empty when the text is no such URL. */
    public static Optional<SocketUrl> parse(String text) {
        var parts = FORM.matcher(text);
        return parts.matches()
                ? Optional.of(new SocketUrl(parts.group(1).toLowerCase(Locale.ROOT), parts.group(2)))
                : Optional.empty();
    }

    public boolean secure() {
        return scheme.equals("unixs");
    }

    public UnixDomainSocketAddress address() {
        return UnixDomainSocketAddress.of(file);
    }

    /** The host name for certificate checks: the part before the colon, else {@code localhost}. */
    public String host() {
        var parts = HOST_AND_PORT.matcher(file);
        return parts.matches() ? parts.group(1) : "localhost";
    }
}

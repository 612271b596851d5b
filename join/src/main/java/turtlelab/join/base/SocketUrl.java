package turtlelab.join.base;

import java.net.UnixDomainSocketAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The URL of a Unix socket. All behind the scheme is the name of its file: {@code
 * unix://pond.sock:1} is {@code pond.sock:1} in the working folder, and {@code unix:///run/pond} is
 * {@code /run/pond}. {@code unixs} is the same under TLS.
 */
public record SocketUrl(String scheme, String file) {
    /** In {@code unix:2379} a host is called so. */
    private static final Pattern FORM =
            Pattern.compile("(?i)(unixs?):(?://|(?!//|[0-9]+$))(\\P{Cntrl}+)");

    private static final Pattern HOST_AND_PORT = Pattern.compile("([A-Za-z0-9.-]+):[0-9]+");

    /** Empty when the text is no such URL. */
    public static Optional<SocketUrl> parse(String text) {
        var parts = FORM.matcher(text);
        return parts.matches()
                ? Optional.of(
                        new SocketUrl(parts.group(1).toLowerCase(Locale.ROOT), parts.group(2)))
                : Optional.empty();
    }

    public boolean secure() {
        return scheme.equals("unixs");
    }

    public UnixDomainSocketAddress address() {
        return UnixDomainSocketAddress.of(file);
    }

    /** Whom its certificate is for: the name before the colon, else {@code localhost}. */
    public String host() {
        var parts = HOST_AND_PORT.matcher(file);
        return parts.matches() ? parts.group(1) : "localhost";
    }
}

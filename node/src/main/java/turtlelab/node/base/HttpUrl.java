package turtlelab.node.base;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Locale;
import java.util.Set;
import turtlelab.common.base.SocketUrl;

/**
 * A URL as etcd accepts it: {@code http://host:port} and nothing more. Parsed and rejected exactly
 * like Go's {@code net/url} and etcd's {@code types.NewURLs}, because member IDs derive from the
 * text.
 *
 * @param host as written, with brackets around an IPv6 address; may be empty. For a Unix socket it
 *     is the file name, and the port is 0
 */
public record HttpUrl(String scheme, String host, int port) implements Comparable<HttpUrl> {
    private static final Set<String> SCHEMES = Set.of("http", "https");
    private static final String UNIX = "unix";
    private static final int MAX_PORT = 65_535;

    /**
     * As {@link #parse}, or the URL of a Unix socket.
     *
     * @throws IllegalArgumentException with etcd's text
     */
    public static HttpUrl forClients(String given) {
        return SocketUrl.parse(given.strip())
                .map(it -> new HttpUrl(it.scheme(), it.file(), 0))
                .orElseGet(() -> parse(given));
    }

    /**
     * Parses one URL, ignoring surrounding whitespace.
     *
     * @throws IllegalArgumentException with etcd's text
     */
    public static HttpUrl parse(String given) {
        var text = given.strip();
        var end = text.indexOf(':');
        var scheme = end < 0 ? "" : scheme(text, text.substring(0, end));
        refuseBadScheme(text, scheme);
        var rest = text.startsWith("://", end) ? text.substring(end + 3) : "";
        var authority = rest.substring(0, pathStart(rest));
        refuseBadHost(text, authority);
        var colon = portColon(authority);
        if (colon < 0) {
            throw new IllegalArgumentException("URL address does not have the form \"host:port\": " + text);
        }
        if (authority.length() < rest.length()) {
            throw new IllegalArgumentException("URL must not contain a path: " + text);
        }
        var port = port(text, authority.substring(colon));
        return new HttpUrl(scheme, authority.substring(0, colon), port);
    }

    public boolean isSocketFile() {
        return scheme.startsWith(UNIX);
    }

    /** The host without brackets. */
    public String bareHost() {
        if (isSocketFile()) {
            return new SocketUrl(scheme, host).host();
        }
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    public boolean secure() {
        return scheme.equals("https") || scheme.equals("unixs");
    }

    /** Whether the host stands for every address of the machine. */
    public boolean wildcard() {
        return !isSocketFile() && (bareHost().equals("0.0.0.0") || bareHost().equals("::"));
    }

    /** The socket address, with the host name resolved. */
    public InetSocketAddress resolve() {
        return new InetSocketAddress(bareHost(), port);
    }

    /** Where a server for this URL listens. */
    public SocketAddress listening() {
        return isSocketFile() ? new SocketUrl(scheme, host).address() : resolve();
    }

    /** The socket address, without resolving the host name. */
    public InetSocketAddress unresolved() {
        return InetSocketAddress.createUnresolved(bareHost(), port);
    }

    @Override
    public int compareTo(HttpUrl other) {
        return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
        return scheme + "://" + host + (isSocketFile() ? "" : ":" + port);
    }

    /** The text before the first colon, unless that colon is in a path. */
    private static String scheme(String text, String start) {
        if (start.isEmpty()) {
            throw parseError(text, "missing protocol scheme");
        }
        if (start.contains("/")) {
            return "";
        }
        var scheme = start.toLowerCase(Locale.ROOT);
        if (!scheme.matches("[a-z][a-z0-9+.-]*")) {
            throw parseError(text, "first path segment in URL cannot contain colon");
        }
        return scheme;
    }

    private static void refuseBadScheme(String text, String scheme) {
        if (SCHEMES.contains(scheme)) {
            return;
        }
        var why = "URL scheme must be http, https, unix, or unixs: ";
        if (SocketUrl.parse(text).isPresent()) {
            why = "members of turtled reach each other by TCP, not by Unix sockets; use http or https: ";
        } else if (scheme.matches("unixs?")) {
            why = "URL does not name the file of a socket: ";
        }
        throw new IllegalArgumentException(why + text);
    }

    private static IllegalArgumentException parseError(String text, String why) {
        return new IllegalArgumentException("parse " + quoted(text) + ": " + why);
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private static int pathStart(String rest) {
        for (int i = 0; i < rest.length(); i++) {
            if ("/?#".indexOf(rest.charAt(i)) >= 0) {
                return i;
            }
        }
        return rest.length();
    }

    private static void refuseBadHost(String text, String authority) {
        for (int i = 0; i < authority.length(); i++) {
            var c = authority.charAt(i);
            if (c <= ' ' || c == 0x7f || "\"<>\\^`{|}@%".indexOf(c) >= 0) {
                throw parseError(text, "invalid character " + quoted(String.valueOf(c)) + " in host name");
            }
        }
        var colon = authority.lastIndexOf(':');
        if (colon >= 0
                && !authority.endsWith("]")
                && !authority.substring(colon + 1).matches("[0-9]*")) {
            throw parseError(text, badPort(authority.substring(colon)));
        }
    }

    /** The colon before the port as Go's SplitHostPort finds it; -1 when the form is wrong. */
    private static int portColon(String authority) {
        if (authority.startsWith("[")) {
            var close = authority.indexOf("]:");
            return close < 0 ? -1 : close + 1;
        }
        var colon = authority.indexOf(':');
        return colon == authority.lastIndexOf(':') ? colon : -1;
    }

    private static int port(String text, String colonAndPort) {
        var digits = colonAndPort.substring(1);
        var port = digits.isEmpty() || digits.length() > 5 ? -1 : Integer.parseInt(digits);
        if (port < 0 || port > MAX_PORT) {
            throw parseError(text, badPort(colonAndPort));
        }
        return port;
    }

    private static String badPort(String colonAndPort) {
        return "invalid port " + quoted(colonAndPort) + " after host";
    }
}

package turtlelab.common.base;

import java.net.URI;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The host and port of a URL. {@link URI} reports neither when the host has an underscore.
 *
 * @param host empty if there is none
 * @param port -1 if there is none
 */
public record UrlAuthority(String host, int port) {
    private static final Pattern NAMED = Pattern.compile("(?:[^@]*@)?([\\w.-]+)(?::(\\d{1,5}))?");

    public static UrlAuthority of(URI url) {
        var named = NAMED.matcher(Objects.toString(url.getRawAuthority(), ""));
        return named.matches()
                ? new UrlAuthority(named.group(1), Integer.parseInt(Objects.toString(named.group(2), "-1")))
                : new UrlAuthority(Objects.toString(url.getHost(), ""), url.getPort());
    }

    /** The form {@code HOST:PORT}. */
    public String hostPort() {
        return host + ":" + port;
    }
}

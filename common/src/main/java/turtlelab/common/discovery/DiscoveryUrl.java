package turtlelab.common.discovery;

import java.net.URI;
import java.net.URISyntaxException;
import turtlelab.common.base.UrlAuthority;

/**
 * The URL of one new cluster at a discovery service; its last path segment is the token.
 *
 * @param text as given, without a trailing slash
 */
public record DiscoveryUrl(String text) {
    /**
     * Parses a URL.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static DiscoveryUrl parse(String given) {
        if (given.isBlank()) {
            throw new IllegalArgumentException("discovery-url must be set");
        }
        URI uri;
        try {
            uri = new URI(given.strip());
        } catch (URISyntaxException _) {
            throw new IllegalArgumentException("invalid discovery url \"" + given + "\"");
        }
        var scheme = uri.getScheme();
        if (!"http".equals(scheme) && !"https".equals(scheme)) {
            throw new IllegalArgumentException("discovery url must use http or https scheme");
        }
        var path = uri.getPath() == null ? "" : uri.getPath().replaceAll("/+$", "");
        if (UrlAuthority.of(uri).host().isEmpty() || path.isEmpty()) {
            throw new IllegalArgumentException("invalid discovery url \"" + given + "\"");
        }
        return new DiscoveryUrl(given.strip().replaceAll("/+$", ""));
    }

    /** The URL of a key under this token. */
    String key(String name) {
        return text + "/" + name;
    }

    @Override
    public String toString() {
        return text;
    }
}

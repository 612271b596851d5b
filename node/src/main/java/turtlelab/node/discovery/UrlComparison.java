package turtlelab.node.discovery;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.base.UrlSet;

/** A comparison of two URL sets, as text or after resolving their hosts. */
public final class UrlComparison {
    private final Resolver resolver;

    public UrlComparison(Resolver resolver) {
        this.resolver = resolver;
    }

    /** A host name resolver. It may block, and has its own deadline. */
    public interface Resolver {
        /** Returns the host's first address, if any. */
        Optional<String> address(String host);
    }

    /** Returns etcd's message for the difference; empty if the sets are equivalent. */
    public Optional<String> difference(UrlSet a, UrlSet b) {
        if (a.urls().size() != b.urls().size()) {
            return Optional.of("len(" + quoted(a) + ") != len(" + quoted(b) + ")");
        }
        if (a.equals(b) || resolved(a).equals(resolved(b))) {
            return Optional.empty();
        }
        return Optional.of("resolved urls: \"" + a + "\" != \"" + b + "\"");
    }

    private List<String> resolved(UrlSet urls) {
        return urls.urls().stream().map(this::resolved).sorted().toList();
    }

    private String resolved(HttpUrl url) {
        var host = resolver.address(url.bareHost()).orElse(url.bareHost());
        return url.scheme() + "://" + host + ":" + url.port();
    }

    private static String quoted(UrlSet urls) {
        return urls.texts().stream().map(url -> "\"" + url + "\"").collect(Collectors.joining(" ", "[", "]"));
    }
}

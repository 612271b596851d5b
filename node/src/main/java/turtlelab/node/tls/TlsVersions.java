package turtlelab.node.tls;

import java.util.List;
import java.util.stream.Stream;

/** The protocol versions that a port and its peer connections may use, by their JSSE names. */
public record TlsVersions(List<String> protocols) {
    private static final List<String> FLAG_VALUES = List.of("TLS1.2", "TLS1.3");
    static final TlsVersions ALL = new TlsVersions(List.of("TLSv1.2", "TLSv1.3"));

    /**
     * Parses both limits, of which an empty one is none; throws {@link IllegalArgumentException}.
     */
    public static TlsVersions parse(String min, String max) {
        int from = min.isEmpty() ? 0 : indexOf("--tls-min-version", min);
        int to = max.isEmpty() ? FLAG_VALUES.size() - 1 : indexOf("--tls-max-version", max);
        if (from > to) {
            throw new IllegalArgumentException(
                    "--tls-min-version %s is above --tls-max-version %s".formatted(min, max));
        }
        return new TlsVersions(ALL.protocols.subList(from, to + 1));
    }

    private static int indexOf(String flag, String value) {
        if (!FLAG_VALUES.contains(value)) {
            throw new IllegalArgumentException("%s must be TLS1.2 or TLS1.3, not \"%s\"".formatted(flag, value));
        }
        return FLAG_VALUES.indexOf(value);
    }

    String[] filter(String[] enabled) {
        return Stream.of(enabled).filter(protocols::contains).toArray(String[]::new);
    }
}

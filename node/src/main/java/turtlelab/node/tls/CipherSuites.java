package turtlelab.node.tls;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.common.tls.Tls;

/** The allowed TLS 1.2 cipher suites; the defaults if none is named. TLS 1.3 is not affected. */
public record CipherSuites(List<String> names) {
    /** The suites that Go knows; Java disables the insecure ones. */
    private static final Pattern KNOWN = Pattern.compile("TLS_((RSA|ECDHE_RSA|ECDHE_ECDSA)_WITH_)?"
            + "(RC4_128_SHA|3DES_EDE_CBC_SHA|AES_(128|256)_CBC_SHA"
            + "|AES_128_(CBC|GCM)_SHA256|AES_256_GCM_SHA384"
            + "|CHACHA20_POLY1305_SHA256)");

    /** Parses comma-separated names; throws {@link IllegalArgumentException} with etcd's text. */
    public static CipherSuites parse(String text) {
        var names = Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .map(it -> it.endsWith("POLY1305") ? it + "_SHA256" : it)
                .toList();
        for (var name : names) {
            if (!KNOWN.matcher(name).matches()) {
                throw new IllegalArgumentException("unexpected TLS cipher suite \"" + name + "\"");
            }
        }
        return new CipherSuites(names);
    }

    /** The named suites that Java's security policy disables. */
    public List<String> disabled() {
        if (names.isEmpty()) {
            return List.of();
        }
        var enabled = List.of(Tls.NONE.context().getDefaultSSLParameters().getCipherSuites());
        return names.stream().filter(it -> !enabled.contains(it)).toList();
    }

    String[] filter(String[] defaults) {
        return Stream.of(defaults)
                .filter(it -> names.isEmpty() || !it.contains("_WITH_") || names.contains(it))
                .toArray(String[]::new);
    }
}

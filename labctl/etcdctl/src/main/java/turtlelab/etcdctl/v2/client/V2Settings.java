package turtlelab.etcdctl.v2.client;

import java.io.PrintStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.SocketUrl;
import turtlelab.common.base.UrlAuthority;
import turtlelab.common.tls.Tls;
import turtlelab.common.tls.TlsFileException;
import turtlelab.common.tls.TlsFiles;
import turtlelab.etcdctl.client.EndpointResolver;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.GlobalFlags;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.http.HttpTransport;
import turtlelab.etcdctl.http.SrvDiscoveryFlags;

/** The connection settings, read from flags merged with the environment. */
record V2Settings(ParsedFlags flags) {

    private static final String DEFAULT_ENDPOINTS = "http://127.0.0.1:2379,http://127.0.0.1:4001";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration TOTAL_TIMEOUT = Duration.ofSeconds(5);

    /** Creates the client; {@code --debug} prints its requests. */
    V2ClusterClient cluster(HttpTransport transport, Optional<Deadline> deadline, PrintStream err) {
        var known = endpoints();
        var resolver = new EndpointResolver(known, () -> resolveAgain(known));
        return new V2ClusterClient(transport, resolver, deadline, isDebug() ? err::println : _ -> {});
    }

    /** Keeps the known endpoints if DNS is unreachable too. */
    private List<String> resolveAgain(List<String> known) {
        try {
            return endpoints();
        } catch (CtlException _) {
            return known;
        }
    }

    /** Creates the transport, prompting for a missing password. */
    HttpTransport transport(UnaryOperator<String> password) {

        return new HttpTransport(flags.duration(V2Flags.TIMEOUT, TIMEOUT), credentials(password), tls());
    }

    Duration totalTimeout() {
        return flags.duration(V2Flags.TOTAL_TIMEOUT, TOTAL_TIMEOUT);
    }

    Tls tls() {
        try {
            return new TlsFiles(
                            flags.text(V2Flags.CERT_FILE, ""),
                            flags.text(V2Flags.KEY_FILE, ""),
                            flags.text(V2Flags.CA_FILE, ""))
                    .read();
        } catch (TlsFileException e) {
            throw new CtlException(1, String.valueOf(e.getMessage()));
        }
    }

    boolean isDebug() {
        return flags.isOn(GlobalFlags.DEBUG);
    }

    boolean syncs() {
        return !flags.isOn(V2Flags.NO_SYNC);
    }

    private List<String> endpoints() {
        var given = SrvDiscoveryFlags.endpoints(flags)
                .map(it -> String.join(",", it))
                .or(() -> given(GlobalFlags.ENDPOINTS))
                .or(() -> given(V2Flags.ENDPOINT))
                .or(() -> given(V2Flags.PEERS))
                .orElse(DEFAULT_ENDPOINTS);
        return Arrays.stream(given.split(","))
                .filter(it -> !it.isEmpty())
                .map(V2Settings::endpoint)
                .toList();
    }

    private Optional<String> given(String flag) {
        return flags.text(flag).filter(it -> !it.isEmpty());
    }

    private static String endpoint(String text) {
        if (SocketUrl.parse(text).isPresent()) return text;
        var url = text.contains("://") ? text : "http://" + text;
        try {
            var uri = new URI(url);
            if (UrlAuthority.of(uri).host().isEmpty()) {
                throw new CtlException(1, "endpoint \"%s\" names no host".formatted(text));
            }
            if (!"http".equals(uri.getScheme()) && !Tls.isHttps(url)) {
                throw new CtlException(1, "endpoint \"%s\": use http:// or https://".formatted(text));
            }
            var path = uri.getRawPath().replaceFirst("/+$", "");
            return uri.getScheme() + "://" + uri.getRawAuthority() + path;
        } catch (URISyntaxException e) {
            throw new CtlException(1, "parse \"%s\": %s".formatted(text, e.getReason()));
        }
    }

    private Optional<String> credentials(UnaryOperator<String> password) {
        return given(V2Flags.USERNAME).map(it -> it.contains(":") ? it : it + ":" + password.apply("Password: "));
    }
}

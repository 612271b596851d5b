package turtlelab.node.listener;

import java.net.SocketAddress;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.base.UrlSet;
import turtlelab.node.tls.PortTls;

/**
 * The listen addresses of a port: plaintext, TLS, or both at one address. Port 0 picks a free port.
 */
public record ListenAddresses(List<SocketAddress> plain, List<SocketAddress> secure, PortTls tls) {
    public ListenAddresses {
        plain = List.copyOf(plain);
        secure = List.copyOf(secure);
    }

    /** Without TLS. */
    public ListenAddresses(List<? extends SocketAddress> plain) {
        this(List.copyOf(plain), List.of(), PortTls.NONE);
    }

    /** Sorts URLs into plaintext and TLS by their scheme. */
    public static ListenAddresses of(UrlSet urls, PortTls tls) {
        return new ListenAddresses(resolved(urls, false), resolved(urls, true), tls);
    }

    private static List<SocketAddress> resolved(UrlSet urls, boolean secure) {
        return urls.urls().stream()
                .filter(it -> it.secure() == secure)
                .map(HttpUrl::listening)
                .toList();
    }

    public List<SocketAddress> all() {
        return Stream.concat(plain.stream(), secure.stream().filter(it -> !plain.contains(it)))
                .toList();
    }

    /** Whether a client can connect without a certificate. */
    public boolean allowAnonymous() {
        return !plain.isEmpty() || !tls.requiresClientCert();
    }
}

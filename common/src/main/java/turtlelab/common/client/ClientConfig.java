package turtlelab.common.client;

import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import turtlelab.common.http.SimpleHttp;

/**
 * How to reach a cluster, over gRPC or HTTP. The retry policy is up to the caller.
 *
 * @param timeout for each request
 * @param route maps an advertised URL to the one to dial; they differ behind NAT
 */
public record ClientConfig(
        List<String> endpoints, ClientCredentials credentials, Duration timeout, UnaryOperator<String> route) {
    public ClientConfig {
        endpoints = endpoints.stream().map(credentials::url).toList();
    }

    /** A configuration without credentials. */
    public static ClientConfig of(List<String> endpoints, Duration timeout) {
        return new ClientConfig(endpoints, ClientCredentials.NONE, timeout, UnaryOperator.identity());
    }

    public ClientConfig with(ClientCredentials other) {
        return new ClientConfig(endpoints, other, timeout, route);
    }

    public ClientConfig withTimeout(Duration other) {
        return new ClientConfig(endpoints, credentials, other, route);
    }

    /** The same configuration for other endpoints of the cluster. */
    public ClientConfig at(List<String> urls) {
        return new ClientConfig(urls.stream().map(route).toList(), credentials, timeout, route);
    }

    /** An HTTP client for the client ports. */
    public SimpleHttp http() {
        return SimpleHttp.forMembers(credentials.tls(), timeout);
    }

    public PeerPortClient peerPort(String url) {
        return new PeerPortClient(route.apply(url), timeout, credentials.peerTls());
    }
}

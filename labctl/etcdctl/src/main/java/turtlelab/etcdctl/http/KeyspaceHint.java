package turtlelab.etcdctl.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.common.base.LightJson;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.host.UserShell;
import turtlelab.common.tls.Tls;

/** A hint that a missing key exists in the other keyspace, since etcd keeps v2 and v3 apart. */
public record KeyspaceHint(List<String> endpoints, Tls tls) {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final int OK = 200;

    /**
     * A hint when v2 has this key, or is the only API in use.
     *
     * @param isV3Unused whether v3 has never had a key
     */
    public Optional<String> ifV2Has(String key, boolean isV3Unused) {
        var bare = URLEncoder.encode(key.replaceFirst("^/+", ""), UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
        if (!bare.isEmpty() && readV2(bare).isPresent()) {
            return Optional.of(hint("v3 has no key \"%s\", but v2 has one", key, 2, key));
        }
        return isV3Unused
                        && readV2("")
                                .filter(it -> !it.at("nodes").items().isEmpty())
                                .isPresent()
                ? Optional.of(hint("v3 has no key \"%s\" and no other, but v2 has keys", key, 2, key))
                : Optional.empty();
    }

    private Optional<LightJson> readV2(String path) {
        return send(V2HttpRequest.get("/v2/keys/" + path))
                .map(it -> it.at("node"))
                .filter(LightJson::isObject);
    }

    /** A hint when v3 has this key, with or without a slash before it. */
    public Optional<String> ifV3Has(String key) {
        var bare = key.replaceFirst("^/+", "");
        return Stream.of(bare, "/" + bare)
                .filter(this::isInV3)
                .findFirst()
                .map(it -> hint("v2 has no key \"%s\", but v3 has one", key, 3, it));
    }

    private boolean isInV3(String key) {
        var urls = endpoints.stream().map(it -> it.replaceFirst("/$", "")).toList();
        var config = ClientConfig.of(urls, TIMEOUT).with(ClientCredentials.of(tls, Optional.empty()));
        try {
            return new GatewayCluster(config).keys().get(key).isPresent();
        } catch (IOException | GatewayException _) {
            return false;
        }
    }

    private static String hint(String what, String key, int api, String name) {
        var shell = UserShell.current();
        var version = String.valueOf(api);
        return "hint: %s: %s%nhint: for all commands: %s"
                .formatted(
                        what.formatted(key),
                        shell.withVariable("ETCDCTL_API", version, "etcdctl get " + name),
                        shell.export("ETCDCTL_API", version));
    }

    private Optional<LightJson> send(V2HttpRequest request) {
        var transport = new HttpTransport(TIMEOUT, Optional.empty(), tls);
        for (var endpoint : endpoints) {

            try {
                var reply = transport.execute(endpoint.replaceFirst("/$", ""), request);
                return reply.status() == OK ? LightJson.parse(reply.body()) : Optional.empty();
            } catch (NoReplyException _) { // try the next endpoint
            }
        }
        return Optional.empty();
    }
}

package turtlelab.node.http;

import io.javalin.http.Context;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.listener.http.ClientConnection;

/**
 * The HTTP access rules: allowed CORS origins ({@code --cors}) and allowed Host headers ({@code
 * --host-whitelist}), which prevent DNS rebinding. {@code *} allows all.
 *
 * @param origins such as {@code http://host:80}
 * @param hosts without ports
 * @param gateway whether v3 is served as JSON ({@code --enable-grpc-gateway})
 */
public record AccessRules(Set<String> origins, Set<String> hosts, boolean gateway) {
    /** The default: any origin and any host. */
    public static final AccessRules OPEN = of("*", "*");

    public static final String ALL = "*";
    static final int MISDIRECTED = 421;

    public AccessRules {
        origins = Set.copyOf(origins);
        hosts = Set.copyOf(hosts);
    }

    /** Parses two comma-separated lists. */
    public static AccessRules of(String origins, String hosts) {
        return new AccessRules(Set.of(origins.split(",", -1)), Set.of(hosts.split(",", -1)), true);
    }

    public AccessRules withGateway(boolean served) {
        return new AccessRules(origins, hosts, served);
    }

    /** Whether the request may proceed; if not, an error response has been set. */
    boolean admit(Context request) {
        var host = withoutPort(request.header("Host"));
        if (!allowsHost(request.header("Host"), ClientConnection.of(request.req()))) {
            GoHttpErrors.error(
                    request,
                    MISDIRECTED,
                    "host \"%s\" is not allowed: start this node with --host-whitelist=%s (the list guards"
                                    .formatted(host, host)
                            + " against DNS rebinding)");
            return false;
        }
        var origin = request.header("Origin");
        if (origins.contains(ALL)) {
            addCorsHeaders(request::header, ALL);
        } else if (origin != null && origins.contains(origin)) {
            addCorsHeaders(request::header, origin);
        }
        return true;
    }

    /** Any host is allowed under TLS, where the certificate verifies the name. */
    boolean allowsHost(@Nullable String host, ClientConnection connection) {
        return hosts.contains(ALL) || hosts.contains(withoutPort(host)) || connection.isSecure();
    }

    /** Adds the CORS headers that allow this origin. */
    public static void addCorsHeaders(BiConsumer<String, String> header, String origin) {
        header.accept("Access-Control-Allow-Headers", "accept, content-type, authorization");
        header.accept("Access-Control-Allow-Methods", "POST, GET, OPTIONS, PUT, DELETE");
        header.accept("Access-Control-Allow-Origin", origin);
    }

    private static String withoutPort(@Nullable String host) {
        if (host == null) {
            return "";
        }
        int colon = host.lastIndexOf(':');
        var name = colon > host.lastIndexOf(']') ? host.substring(0, colon) : host;
        return name.startsWith("[") && name.endsWith("]") ? name.substring(1, name.length() - 1) : name;
    }
}

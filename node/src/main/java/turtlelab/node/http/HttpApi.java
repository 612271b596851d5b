package turtlelab.node.http;

import io.grpc.Status;
import io.javalin.config.JavalinConfig;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import io.javalin.http.NotFoundResponse;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.base.Json;
import turtlelab.node.base.HeapTotal;
import turtlelab.node.base.TimeSource;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.V3Api;
import turtlelab.node.grpc.server.RpcServer;
import turtlelab.node.http.gateway.JsonGateway;
import turtlelab.node.http.health.HealthEndpoint;
import turtlelab.node.listener.admission.UploadBudget;
import turtlelab.node.listener.http.BodyReader;
import turtlelab.node.listener.http.ClientConnection;
import turtlelab.node.replica.ReplicaSettings;

/** The HTTP/1 routes of the client port, and the filters common to them. */
final class HttpApi {
    private static final Logger LOG = LoggerFactory.getLogger(HttpApi.class);

    static final List<HandlerType> METHODS = List.of(
            HandlerType.GET,
            HandlerType.HEAD,
            HandlerType.POST,
            HandlerType.PUT,
            HandlerType.PATCH,
            HandlerType.DELETE);

    /** Added to the request timeout, so that the replica's more specific error comes first. */
    private static final Duration GATEWAY_MARGIN = Duration.ofSeconds(5);

    private final AccessRules access;
    private final ClientServices services;
    private final String version;
    private final JsonGateway gateway;
    private final HealthEndpoint health;
    private final ProbeEndpoints probes;
    private final MetricsHandler metrics;
    private final BodyReader bodies;

    /**
     * The routes to the calls.
     *
     * @param rpc serves the same calls over gRPC
     */
    HttpApi(
            ClientServices services,
            HealthEndpoint health,
            V3Api api,
            RpcServer rpc,
            ClientPort.Settings settings,
            TimeSource time) {
        var limits = settings.limits();
        var requestTimeout = ReplicaSettings.requestTimeout(settings.electionTimeout());
        this.access = settings.access();
        this.services = services;
        this.version = settings.version();
        this.gateway = new JsonGateway(api, limits, requestTimeout.plus(GATEWAY_MARGIN), METHODS);
        this.health = health;
        var uploads = new UploadBudget(HeapTotal.OF_PROCESS, limits.requestBytes(), limits.waitTimeout(), time);
        this.bodies = new BodyReader(rpc.requests(), uploads);
        this.probes = new ProbeEndpoints(services.replica(), requestTimeout, services.registry());
        this.metrics = new MetricsHandler(services, api, rpc.traffic());
        health.addTo(metrics.endpoint());
    }

    /** Adds all routes. The module's come first, because they are requested most often. */
    void addTo(JavalinConfig config, RouteModule module) {
        config.routes.before(HttpApi::discardIgnoredBody);
        config.routes.before(this::preprocess);
        module.register(config.routes);
        addTo(config.routes);
        if (access.gateway()) {
            gateway.addTo(config.routes);
            gateway.addTo(config.jetty);
        }
        config.jetty.modifyServletContextHandler(it -> it.insertHandler(new UpgradeHostFilter(access)));
        config.routes.before(this::rejectIgnoredCommonName);
        bodies.addTo(config);
        config.routes.exception(
                BodyReader.NoMemoryException.class,
                (_, request) -> GoHttpErrors.error(request, 429, EtcdError.TOO_MANY_REQUESTS.text()));
    }

    private void addTo(RoutesConfig routes) {
        addMetrics(routes);
        getOnly(routes, "/version", this::serveVersion);
        getOnly(routes, "/debug/vars", new DebugVars(services.replica(), services.info())::serve);
    }

    /** Adds the routes that a metrics URL serves. */
    void addMetrics(RoutesConfig routes) {
        getOnly(routes, "/health", health::serve);
        probes.addTo(routes);
        METHODS.forEach(method -> routes.addHttpHandler(method, "/metrics", metrics::serve));
        routes.exception(NotFoundResponse.class, (_, request) -> notFound(request));
        routes.exception(IOException.class, HttpApi::unreadable);
        routes.exception(Exception.class, HttpApi::internalError);
    }

    /** A gRPC call arrives here when a reverse proxy has negotiated HTTP/1.1. */
    private static void notFound(Context request) {
        var type = request.contentType();
        if (type == null || !type.matches("application/grpc([+;].*)?")) {
            GoHttpErrors.notFound(request);
            return;
        }
        request.status(200)
                .contentType("application/grpc")
                .header("grpc-status", String.valueOf(Status.Code.UNIMPLEMENTED.value()))
                .header(
                        "grpc-message",
                        "gRPC needs HTTP/2, but this call came over HTTP/1;"
                                + " a proxy must offer only h2 in ALPN, or pass TCP through");
    }

    private static void discardIgnoredBody(Context request) {
        var method = request.method();
        var path = request.path();
        boolean isV2Write =
                path.startsWith("/v2") && (method.equals(HandlerType.POST) || method.equals(HandlerType.PUT));
        if (!isV2Write && !path.startsWith("/v3")) {
            BodyReader.discard(request);
        }
    }

    private void rejectIgnoredCommonName(Context request) {
        if (hasIgnoredCommonName(request)) {
            GoHttpErrors.error(
                    request,
                    400,
                    "CommonName of client sending a request against gateway will be ignored and not used as expected");
            request.skipRemainingHandlers();
        }
    }

    /** Whether the client certificate names a user, although the gateway accepts only tokens. */
    private boolean hasIgnoredCommonName(Context request) {
        return services.replica().state().accounts().enabled()
                && request.path().startsWith("/v3")
                && ClientConnection.of(request.req()).user().isPresent();
    }

    static void getOnly(RoutesConfig routes, String path, Handler handler) {
        routes.get(path, handler);
        METHODS.stream()
                .filter(method -> !method.equals(HandlerType.GET))
                .forEach(method ->
                        routes.addHttpHandler(method, path, request -> GoHttpErrors.methodNotAllowed(request, "GET")));
    }

    /**
     * Runs before every route: adds CORS headers, handles preflights and redirects unclean paths.
     */
    private void preprocess(Context request) {
        request.res().setContentType(null); // Javalin's default would appear on empty responses.
        if (!access.admit(request)) {
            request.skipRemainingHandlers();
            return;
        }
        if (request.method().equals(HandlerType.OPTIONS)) {
            request.status(200).skipRemainingHandlers();
            return;
        }
        var path = decoded(request.req().getRequestURI());
        var clean = CleanPath.of(path);
        if (!clean.equals(path)) {
            redirect(request, clean);
        }
    }

    private static String decoded(String uri) {
        if (uri.indexOf('%') < 0) {
            return uri;
        }
        try {
            return URLDecoder.decode(uri.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return uri; // An undecodable path matches no route and gets a 404.
        }
    }

    private static void redirect(Context request, String path) {
        var query = request.queryString();
        var location = CleanPath.escape(path) + (query == null ? "" : "?" + query);
        request.status(301).header("Location", location).skipRemainingHandlers();
        if (request.method().equals(HandlerType.GET) || request.method().equals(HandlerType.HEAD)) {
            var link = location.replace("&", "&amp;");
            request.contentType("text/html; charset=utf-8")
                    .result("<a href=\"" + link + "\">Moved Permanently</a>.\n\n");
        }
    }

    private void serveVersion(Context request) {
        var info = services.info();
        var versions = new LinkedHashMap<String, String>();
        versions.put("etcdserver", info.version());
        versions.put(
                "etcdcluster", info.clusterVersion(services.replica().state().clusterVersion()));
        versions.put("storage", info.storageVersion());
        versions.put("turtled", version);
        request.contentType("application/json").result(Json.write(versions));
    }

    /** Responds with 400 to a truncated or malformed body. */
    private static void unreadable(IOException cause, Context request) {
        LOG.debug("{} {} could not be read", request.method(), request.path(), cause);
        GoHttpErrors.error(request, 400, "the body of the request could not be read");
    }

    private static void internalError(Exception bug, Context request) {
        LOG.error("{} {} failed with an internal error", request.method(), request.path(), bug);
        GoHttpErrors.error(request, 500, "Internal Server Error");
    }
}

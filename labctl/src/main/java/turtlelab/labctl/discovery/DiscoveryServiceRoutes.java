package turtlelab.labctl.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.javalin.http.Context;
import java.io.IOException;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The HTTP routes of the discovery service. */
final class DiscoveryServiceRoutes {
    private static final Pattern PATH =
            Pattern.compile("/([a-f0-9]{32})(?:/(_config/size|[A-Za-z0-9-][\\w-]{0,63})?)?/?");
    private static final Duration MAX_WAIT = Duration.ofSeconds(60);
    private static final int MAX_BODY_BYTES = 64 << 10;
    private static final int DEFAULT_SIZE = 3;
    private static final int MAX_CLUSTER_SIZE = 99;

    private final DiscoveryTokenStore tokens;
    private final String url;

    DiscoveryServiceRoutes(DiscoveryTokenStore tokens, String url) {
        this.tokens = tokens;
        this.url = url;
    }

    /** An HTTP response. */
    record Response(int status, String type, String body, long index) {
        static Response text(int status, String body) {
            return new Response(status, "text/plain; charset=utf-8", body, 0);
        }

        static Response json(int status, String body, long index) {
            return new Response(status, "application/json", body + "\n", index);
        }
    }

    Response handle(Context exchange) throws IOException, InterruptedException {
        var method = exchange.req().getMethod().replace("HEAD", "GET");
        var path = exchange.path();
        var query = Optional.ofNullable(exchange.queryString()).orElse("");
        var parameters = form(query);
        return switch (path) {
            case "/" -> Response.text(200, "A discovery service for new clusters: GET %s/new?size=3%n".formatted(url));
            case "/new" -> create(method, parameters);
            case "/health" -> Response.text(200, "OK");
            case "/robots.txt" -> Response.text(200, "User-agent: *\nDisallow: /\n");
            case "/metrics" ->
                Response.text(200, "# TYPE discovery_tokens gauge\ndiscovery_tokens %d\n".formatted(tokens.count()));
            default -> {
                var matcher = PATH.matcher(path);
                yield matcher.matches()
                        ? keys(new KeyRequest(method, matcher.group(1), matcher.group(2)), parameters, exchange)
                        : Response.text(404, "404 page not found\n");
            }
        };
    }

    /** A request for a token's key; without an id it means all entries. */
    private record KeyRequest(
            String method,
            String token,
            @org.jspecify.annotations.Nullable String id) {
        String path() {
            return id == null ? token : token + "/" + id;
        }
    }

    private Response create(String method, Map<String, String> parameters) {
        if (!method.matches("GET|PUT|POST")) {
            return Response.text(405, "Method Not Allowed\n");
        }
        var size = parameters.getOrDefault("size", "");
        if (!size.matches("[+-]?\\d{0,9}") || size.matches("[+-]")) {
            return Response.text(400, "strconv.Atoi: parsing \"%s\": invalid syntax\n".formatted(size));
        }
        int members = size.isEmpty() ? DEFAULT_SIZE : Integer.parseInt(size);
        if (members < 1 || members > MAX_CLUSTER_SIZE) {
            return Response.text(400, "size must be 1 to %d\n".formatted(MAX_CLUSTER_SIZE));
        }
        return tokens.create(members)
                .map(token -> Response.text(200, url + "/" + token))
                .orElseGet(() -> Response.text(400, "Unable to generate token\n"));
    }

    private Response keys(KeyRequest key, Map<String, String> parameters, Context exchange)
            throws IOException, InterruptedException {
        var id = key.id();
        boolean isSize = "_config/size".equals(id);
        return switch (key.method()) {
            case "GET" -> {
                if (id != null) {
                    yield json(key, isSize ? tokens.size(key.token()) : tokens.get(key.token(), id));
                }
                yield json(
                        key,
                        parameters.getOrDefault("wait", "").equals("true")
                                ? await(key, parameters)
                                : tokens.list(key.token()));
            }
            case "PUT" -> id == null || isSize ? methodNotAllowed() : put(key, id, parameters, exchange);
            case "DELETE" -> {
                if (isSize) {
                    yield methodNotAllowed();
                }
                yield id == null ? deleteToken(key) : json(key, tokens.delete(key.token(), id));
            }
            default -> methodNotAllowed();
        };
    }

    private static Response methodNotAllowed() {
        return Response.text(405, "Method Not Allowed\n");
    }

    private Response deleteToken(KeyRequest key) {
        return tokens.remove(key.token())
                ? Response.text(200, "")
                : json(key, new DiscoveryTokenStore.Result.NotFound(tokens.index()));
    }

    private DiscoveryTokenStore.Result await(KeyRequest key, Map<String, String> parameters)
            throws InterruptedException {
        var from = parameters.getOrDefault("waitIndex", "0");
        if (!from.matches("\\d{1,18}")) {
            return new DiscoveryTokenStore.Result.Refused(
                    "waitIndex \"%s\" is not a valid index".formatted(from), tokens.index());
        }
        var index = Long.parseLong(from);
        return tokens.await(key.token(), index == 0 ? tokens.index() + 1 : index, MAX_WAIT);
    }

    private Response put(KeyRequest key, String id, Map<String, String> parameters, Context exchange)
            throws IOException {
        var body = exchange.req().getInputStream().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            return Response.text(413, "an entry is at most 64 KiB\n");
        }
        var all = new HashMap<>(parameters);
        all.putAll(form(new String(body, UTF_8)));
        var expected = Optional.ofNullable(all.get("prevExist")).map(Boolean::parseBoolean);
        return json(key, tokens.put(key.token(), id, all.getOrDefault("value", ""), expected));
    }

    private static Response json(KeyRequest key, DiscoveryTokenStore.Result answer) {
        var json = new DiscoveryJson(key.token());
        var index = answer.index();
        return switch (answer) {
            case DiscoveryTokenStore.Result.Listed listed -> Response.json(200, json.listed(listed), index);
            case DiscoveryTokenStore.Result.Size size -> Response.json(200, json.size(size), index);
            case DiscoveryTokenStore.Result.Found(var node, var _) -> Response.json(200, json.found(node), index);
            case DiscoveryTokenStore.Result.Changed(var event, var _) -> {
                boolean isNew = event.action().equals("create") && key.id() != null;
                yield Response.json(isNew ? 201 : 200, json.changed(event), index);
            }
            case DiscoveryTokenStore.Result.NotFound _ -> Response.json(404, json.notFound(key.path(), index), index);
            case DiscoveryTokenStore.Result.Exists _ -> Response.json(412, json.exists(key.path(), index), index);
            case DiscoveryTokenStore.Result.TimedOut _ -> new Response(200, "application/json", "", index);
            case DiscoveryTokenStore.Result.Refused(var why, var _) ->
                Response.json(400, json.refused(why, index), index);
        };
    }

    private static Map<String, String> form(String text) {
        var form = new HashMap<String, String>();
        for (var pair : text.split("&", -1)) {
            var equals = pair.indexOf('=');
            if (equals > 0) {
                form.put(decoded(pair.substring(0, equals)), decoded(pair.substring(equals + 1)));
            }
        }
        return form;
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException _) {
            return text;
        }
    }
}

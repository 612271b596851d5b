package turtlelab.labctl.dns.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;

/** A fake Cloudflare-compatible DNS API with one zone, which counts and rate-limits requests. */
final class FakeCloudDns implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String RECORDS = "/client/v4/zones/z1/dns_records";
    private static final String BAD_GATEWAY = "<html>502 Bad Gateway</html>";

    final Map<String, ObjectNode> records = new LinkedHashMap<>();
    int tooMany;
    String retryAfter = "";
    boolean bodyWithoutNeed;

    /** Requests of this method get status 502: so many before, or after, they take effect. */
    String failingMethod = "";

    int failuresBefore;
    int failuresAfter;

    /** Cloudflare refuses an identical record; a compatible API may not. */
    boolean acceptsDuplicates;

    /** The number of listings that do not show the newest record yet. */
    int staleListings;

    private final HttpServer server;
    private int ids;

    FakeCloudDns() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::serve);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/client/v4";
    }

    CloudDnsProvider.Account account(String key) {
        return new CloudDnsProvider.Account(url(), "a@b.test", key);
    }

    private void serve(HttpExchange exchange) throws IOException {
        var bytes = exchange.getRequestBody().readAllBytes();
        var method = exchange.getRequestMethod();
        if (method.matches("GET|DELETE") && bytes.length > 0) {
            bodyWithoutNeed = true;
        }
        if (tooMany > 0) {
            tooMany--;
            exchange.getResponseHeaders().add("Retry-After", retryAfter);
            respond(exchange, 429, "{\"success\":false,\"errors\":[{\"message\":\"slow down\"}]}");
            return;
        }
        if (!isAuthorized(exchange.getRequestHeaders())) {
            respond(exchange, 403, error(9109, "who are you"));
            return;
        }
        var path = exchange.getRequestURI().getPath();
        var query = String.valueOf(exchange.getRequestURI().getQuery());
        var body = bytes.length == 0 ? JSON.missingNode() : JSON.readTree(bytes);
        if (method.equals(failingMethod) && failuresBefore-- > 0) {
            respond(exchange, 502, BAD_GATEWAY);
        } else if (method.equals("POST") && !acceptsDuplicates && exists(body)) {
            respond(exchange, 400, error(81058, "An identical record already exists."));
        } else if (method.matches("PUT|DELETE") && !records.containsKey(id(path))) {
            respond(exchange, 404, error(81044, "Record does not exist."));
        } else {
            var result = result(method, path, query, body);
            boolean fails = method.equals(failingMethod) && failuresAfter-- > 0;
            respond(exchange, fails ? 502 : 200, fails ? BAD_GATEWAY : result);
        }
    }

    /** A token is valid only as a bearer, and the two schemes do not mix. */
    private static boolean isAuthorized(Headers headers) {
        if (headers.containsKey("X-Auth-Key") || headers.containsKey("X-Auth-Email")) {
            return "secret".equals(headers.getFirst("X-Auth-Key"))
                    && "a@b.test".equals(headers.getFirst("X-Auth-Email"))
                    && !headers.containsKey("Authorization");
        }
        return "Bearer scoped".equals(headers.getFirst("Authorization"));
    }

    private boolean exists(JsonNode body) {
        return records.entrySet().stream().anyMatch(it -> it.getValue().equals(stored(body, it.getKey())));
    }

    private static String id(String path) {
        return path.substring(RECORDS.length() + 1);
    }

    private static String error(int code, String message) {
        return "{\"success\":false,\"errors\":[{\"code\":%d,\"message\":\"%s\"}]}".formatted(code, message);
    }

    private String result(String method, String path, String query, JsonNode body) {
        var result = JSON.createArrayNode();
        if (path.equals("/client/v4/zones")) {
            if (query.equals("name=lab.test")) {
                result.addObject().put("id", "z1").put("name", "lab.test");
            }
        } else if (method.equals("POST")) {
            records.put("r" + ++ids, stored(body, "r" + ids));
        } else if (method.equals("PUT")) {
            records.replace(id(path), stored(body, id(path)));
        } else if (method.equals("DELETE")) {
            records.remove(id(path));
        } else if (path.equals(RECORDS)) {
            boolean isStale = !records.isEmpty() && staleListings-- > 0;
            records.values().stream()
                    .limit(records.size() - (isStale ? 1L : 0L))
                    .filter(it -> !query.contains("&name=") || query.contains(name(it)))
                    .forEach(result::add);
        }
        var answer = JSON.createObjectNode().put("success", true);
        answer.set("result", result);
        return answer.toString();
    }

    private static String name(JsonNode record) {
        return "&name=" + record.path("name").asText();
    }

    private static ObjectNode stored(JsonNode body, String id) {
        return ((ObjectNode) body.deepCopy()).put("id", id);
    }

    private static void respond(HttpExchange exchange, int status, String json) throws IOException {
        try (exchange) {
            var bytes = json.getBytes(UTF_8);
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

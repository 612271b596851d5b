package turtlelab.etcdctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A fake HTTP member that returns stubbed responses and records requests. */
final class FakeV2Member implements AutoCloseable {

    private static final String HOST = "127.0.0.1";

    /** A stubbed response. */
    private record Stub(int status, String body) {}

    private final HttpServer server;
    private final Map<String, Stub> answers = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    FakeV2Member() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::respond);
        server.start();
    }

    String url() {
        return "http://" + HOST + ":" + server.getAddress().getPort();
    }

    /** Stubs the response to a request such as {@code GET /health}. */
    FakeV2Member stub(String request, int status, String body) {
        answers.put(request, new Stub(status, body));
        return this;
    }

    /** The requests so far, each followed by a space and its body. */
    List<String> requests() {
        return List.copyOf(requests);
    }

    private void respond(HttpExchange exchange) throws IOException {
        var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        var request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
        requests.add((request + " " + body).strip());
        var stub = answers.getOrDefault(request, new Stub(404, "404 page not found\n"));
        var bytes = stub.body().getBytes(UTF_8);
        exchange.getResponseHeaders().add("X-Etcd-Index", "7");
        exchange.sendResponseHeaders(stub.status(), bytes.length == 0 ? -1 : bytes.length);
        try (var out = exchange.getResponseBody()) {
            out.write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

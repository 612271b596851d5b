package turtlelab.labctl.stage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.drivers.api.NodeSpec;

/**
 * A fake of the node's HTTP endpoints that labctl uses, backed by a fake cluster.
 */
final class FakeLabNode implements AutoCloseable {

    private static final String MEMBER =
            "{\"id\":\"%x\",\"name\":\"%s\",\"peerURLs\":[\"http://%s:2380\"],"
                    + "\"clientURLs\":[%s]}";

    private static final String V3_MEMBER =
            "{\"ID\":\"%1$d\",\"name\":\"%2$s\",\"peerURLs\":[\"http://%3$s:2380\"],"
                    + "\"clientURLs\":[%4$s],\"isLearner\":%5$s}";

    private static final Pattern HOST = Pattern.compile("http://([0-9.]+):2380");
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    private static final int PEER_PORT = 2380;

    private final HttpServer server;
    private final HttpServer peers;
    private final FakeLabCluster cluster;

    FakeLabNode(NodeSpec node, int port, FakeLabCluster cluster) {
        this.cluster = cluster;
        server = listen(node, port);
        peers = listen(node, PEER_PORT);
        peers.createContext("/members", exchange -> servePeerList(exchange, node));
        peers.start();
        on("/health", _ -> "{\"health\":\"%s\"}".formatted(!cluster.reportsUnhealthy(node)));
        server.createContext("/v3/maintenance/status", exchange -> status(exchange, node));
        on("/v3/maintenance/alarm", this::disarm);
        on("/v2/members", _ -> list(MEMBER));
        on("/v3/cluster/member/list", _ -> list(V3_MEMBER));
        on("/v3/cluster/member/add", this::add);
        on("/v3/cluster/member/promote", this::promote);
        on("/v3/cluster/member/remove", this::remove);
        server.start();
    }

    private static HttpServer listen(NodeSpec node, int port) {
        try {
            return HttpServer.create(new InetSocketAddress(node.local(), port), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
 * A running node that is not ready yet closes the connection.
 */
    private void status(HttpExchange exchange, NodeSpec node) throws IOException {
        if (cluster.isUnresponsive(node)) {
            exchange.close();
        } else {
            respond(exchange, 200, status(node));
        }
    }

    private void servePeerList(HttpExchange exchange, NodeSpec node) throws IOException {
        exchange.getResponseHeaders().set("X-Etcd-Cluster-ID", cluster.clusterId(node));
        respond(exchange, 200, peerList());
    }

    /**
 * The member list on the peer port, which is available without a leader too.
 */
    private String peerList() {
        return Stream.concat(cluster.members().stream(), cluster.unstartedMembers().stream())
                .map(it -> line(V3_MEMBER.replace("ID", "id"), it.name(), it.local(), ""))
                .collect(Collectors.joining(",", "[", "]"));
    }

    /**
 * Maps a request body to a response.
 */
    private interface Reply {
        String to(String body);
    }

    private void on(String path, Reply reply) {
        HttpHandler handler =
                exchange -> {
                    var asked = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                    respond(exchange, 200, reply.to(asked));
                };
        server.createContext(path, handler);
    }

    private String status(NodeSpec node) {
        long id = cluster.id(node.local());
        var alarm = cluster.isCorrupt(node) ? "\"memberID:%d alarm:CORRUPT \"".formatted(id) : "";
        return """
        {"header":{"member_id":"%d","raft_term":"2","revision":"5"},"version":"3.4.23",\
        "leader":"%d","raftIndex":"11","raftTerm":"2","raftAppliedIndex":"10","errors":[%s]}\
        """
                .formatted(id, cluster.leader(), alarm);
    }

    private String disarm(String body) {
        cluster.disarm(Long.parseLong(only(NUMBER.matcher(body)).group()));
        return "{}";
    }

    /**
 * Members that have run once, and unstarted learners, which have not published a name.
 */
    private String list(String form) {
        var members = cluster.members();
        var silent =
                cluster.learners().stream()
                        .filter(host -> members.stream().noneMatch(it -> it.local().equals(host)))
                        .map(host -> line(form, "", host, ""));
        var others =
                members.stream()
                        .map(
                                it -> {
                                    var client = "\"http://%s:2379\"".formatted(it.local());
                                    return line(form, it.name(), it.local(), client);
                                });
        return Stream.concat(others, silent)
                .collect(Collectors.joining(",", "{\"members\":[", "]}"));
    }

    private String line(String form, String name, String host, String clientUrl) {
        var learner = cluster.learners().contains(host);
        return form.formatted(cluster.id(host), name, host, clientUrl, learner);
    }

    private String add(String body) {
        var host = only(HOST.matcher(body)).group(1);
        cluster.learners().add(host);
        return "{\"member\":" + line(V3_MEMBER, "", host, "") + "}";
    }

    private String promote(String body) {
        var id = Long.parseLong(only(NUMBER.matcher(body)).group());
        cluster.learners().removeIf(host -> cluster.id(host) == id);
        return "{}";
    }

    private static Matcher only(Matcher matcher) {
        if (!matcher.find()) {
            throw new IllegalArgumentException("asked without what is asked for: " + matcher);
        }
        return matcher;
    }

    private String remove(String body) {
        var id = Long.parseLong(only(NUMBER.matcher(body)).group());
        cluster.learners().removeIf(host -> cluster.id(host) == id);
        cluster.remove(id);
        return "{}";
    }

    private static void respond(HttpExchange exchange, int code, String json) throws IOException {
        var body = json.getBytes(UTF_8);
        exchange.sendResponseHeaders(code, body.length == 0 ? -1 : body.length);
        try (var out = exchange.getResponseBody()) {
            out.write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        peers.stop(0);
    }
}

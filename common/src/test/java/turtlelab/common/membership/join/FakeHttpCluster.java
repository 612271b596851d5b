package turtlelab.common.membership.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import turtlelab.common.base.Json;
import turtlelab.common.client.RemoteMember;

/**
 * A fake of the HTTP endpoints that joining uses. Its members listen on ports of 127.0.0.1 and can
 * be killed. It records every change.
 */
final class FakeHttpCluster implements AutoCloseable {
    /** A port that refuses connections. The system assigns no port below 1024, so no other test gets it. */
    static final int CLOSED_PORT = 1;

    private static final String HOST = "127.0.0.1";

    long cluster = 0xabc;

    final Map<Long, RemoteMember> members = new TreeMap<>();
    final List<String> changes = new ArrayList<>();
    final List<Long> seenByOthers = new ArrayList<>();
    BooleanSupplier leaderless = () -> false;

    /** Whether members currently accept connections without responding. */
    BooleanSupplier late = () -> false;

    /** Whether they have not yet published where they serve clients. */
    BooleanSupplier starting = () -> false;

    /** Per path, the upcoming calls that get no response, in order. */
    private final Map<String, Deque<Loss>> losses = new HashMap<>();

    boolean lockIsAlive;
    private final Map<Integer, Integer> peerPorts = new HashMap<>();
    private final Map<Integer, Integer> clientPorts = new HashMap<>();
    private final Map<Integer, HttpServer> serversByPort = new HashMap<>();
    private final ClosedPorts closedPorts = new ClosedPorts();
    private long ids = 1;
    private long revision = 1;
    private String lock = "";
    private long lockRevision;

    /** The part of a call that is lost. */
    enum Loss {
        REQUEST,
        ANSWER
    }

    /** The peer URL of a node. A node that never started has its number as a port, like {@link #CLOSED_PORT}. */
    String peer(int number) {
        return url(peerPorts.getOrDefault(number, number));
    }

    int clientPort(int number) {
        return clientPorts.get(number);
    }

    private static String url(int port) {
        return "http://" + HOST + ":" + port;
    }

    /** Starts a member, and returns its peer URL. */
    synchronized String start(int number) {
        long id = ids++;
        peerPorts.put(number, serve(this::peerSide));
        clientPorts.put(number, serve(exchange -> clientSide(exchange, id)));
        var clientUrls = List.of(url(clientPort(number)));
        members.put(id, new RemoteMember(id, "n" + number, List.of(peer(number)), clientUrls, false));
        return peer(number);
    }

    /** An entry that was added and never ran. */
    void addUnstarted(String peerUrl) {
        members.put(ids, new RemoteMember(ids, "", List.of(peerUrl), List.of(), false));
        ids++;
    }

    synchronized void loses(String path, Loss loss, int times) {
        losses.put(path, new ArrayDeque<>(Collections.nCopies(times, loss)));
    }

    RemoteMember named(String name) {
        return members.values().stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    void kill(int number) {
        closePort(peerPorts.get(number));
        closeClientPort(number);
    }

    void killAll() {
        List.copyOf(serversByPort.keySet()).forEach(this::closePort);
    }

    /** Switches all of the member's URLs to HTTPS. */
    void requireTls(int number) {
        var old = named("n" + number);
        kill(number);
        var peer = old.peerUrls().getFirst().replace("http:", "https:");
        var client = old.clientUrls().getFirst().replace("http:", "https:");
        members.put(old.id(), new RemoteMember(old.id(), old.name(), List.of(peer), List.of(client), old.learner()));
    }

    void closeClientPort(int number) {
        closePort(clientPort(number));
    }

    private void closePort(int port) {
        serversByPort.remove(port).stop(0);
        closedPorts.hold(port);
    }

    private int serve(com.sun.net.httpserver.HttpHandler handler) {
        try {
            var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
            server.createContext("/", exchange -> {
                if (!late.getAsBoolean()) {
                    handler.handle(exchange);
                }
            });
            server.start();
            int port = server.getAddress().getPort();
            serversByPort.put(port, server);
            return port;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void peerSide(HttpExchange exchange) throws IOException {
        var array = JsonNodeFactory.instance.arrayNode();
        members.values().forEach(it -> array.add(json(published(it), "id", it.id())));
        respond(exchange, 200, exchange.getRequestURI().getPath().equals("/members") ? array.toString() : "");
    }

    private RemoteMember published(RemoteMember member) {
        return starting.getAsBoolean()
                ? new RemoteMember(member.id(), "", member.peerUrls(), List.of(), member.learner())
                : member;
    }

    private synchronized void clientSide(HttpExchange exchange, long self) throws IOException {
        var path = exchange.getRequestURI().getPath();
        var body = Json.read(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        var loss = losses.getOrDefault(path, new ArrayDeque<>()).poll();
        var reply = loss == Loss.REQUEST ? null : reply(path, body, self);
        if (loss == null) {
            respond(exchange, reply.status(), reply.body());
        } else {
            exchange.close();
        }
    }

    private record Reply(int status, String body) {
        static Reply refusal(String text) {
            return new Reply(400, "{\"message\":\"etcdserver: %s\"}".formatted(text));
        }
    }

    private Reply reply(String path, JsonNode body, long self) {
        var answer = JsonNodeFactory.instance.objectNode();
        answer.putObject("header")
                .put("cluster_id", "" + cluster)
                .put("member_id", "" + self)
                .put("revision", "" + ++revision);
        return switch (path) {
            case "/v3/maintenance/status" ->
                ok(answer.put("leader", leaderless.getAsBoolean() ? "0" : "1").put("raftTerm", "2"));
            case "/v3/cluster/member/list" -> list(answer);
            case "/v3/cluster/member/add" -> add(body, answer);
            case "/v3/cluster/member/remove" -> remove(body, answer);
            case "/v3/cluster/member/update" -> update(body, answer);
            case "/v3/kv/txn" -> ok(answer.put("succeeded", txn(body)));
            case "/v3/kv/range" -> range(answer);
            case "/metrics" -> new Reply(200, metrics(self));
            default -> new Reply(404, "{}");
        };
    }

    private static Reply ok(ObjectNode answer) {
        return new Reply(200, answer.toString());
    }

    private Reply add(JsonNode body, ObjectNode answer) {
        var urls = Json.texts(body.path("peerURLs"));
        if (members.values().stream().anyMatch(it -> it.peerUrls().equals(urls))) {
            return Reply.refusal("Peer URLs already exists");
        }
        var learner = body.path("isLearner").asBoolean();
        var added = new RemoteMember(100 + ids++, "", urls, List.of(), learner);
        members.put(added.id(), added);
        changes.add("add " + urls + (learner ? " as learner" : ""));
        answer.set("member", json(added, "ID", "" + added.id()));
        return list(answer);
    }

    private Reply remove(JsonNode body, ObjectNode answer) {
        if (!members.containsKey(id(body))) {
            return Reply.refusal("member not found");
        }
        changes.add("remove " + members.remove(id(body)).name());
        return list(answer);
    }

    private Reply update(JsonNode body, ObjectNode answer) {
        var old = members.get(id(body));
        var urls = Json.texts(body.path("peerURLs"));
        members.put(old.id(), new RemoteMember(old.id(), old.name(), urls, old.clientUrls(), old.learner()));
        changes.add("update " + old.name() + " " + urls);
        return list(answer);
    }

    private static long id(JsonNode body) {
        return Long.parseUnsignedLong(body.path("ID").asText());
    }

    private Reply list(ObjectNode answer) {
        var array = answer.putArray("members");
        members.values().forEach(it -> array.add(json(it, "ID", "" + it.id())));
        return ok(answer);
    }

    private static ObjectNode json(RemoteMember member, String idField, Object id) {
        var json = JsonNodeFactory.instance.objectNode();
        json.putPOJO(idField, id);
        json.put("name", member.name());
        member.peerUrls().forEach(json.withArray("peerURLs")::add);
        member.clientUrls().forEach(json.withArray("clientURLs")::add);
        return json.put("isLearner", member.learner());
    }

    /** One key that is compared and put or removed: the lock. */
    private boolean txn(JsonNode body) {
        var compare = body.path("compare").path(0);
        boolean holds = compare.path("mod_revision").asLong() == (lock.isEmpty() ? 0 : lockRevision);
        if (holds) {
            lock = body.path("success")
                    .path(0)
                    .path("request_put")
                    .path("value")
                    .asText();
            lockRevision = revision;
        }
        return holds;
    }

    /** Simulates a node that acquired the lock and died. */
    void abandonLock(String name) {
        lock = java.util.Base64.getEncoder().encodeToString(name.getBytes(UTF_8));
        lockRevision = 1;
    }

    private Reply range(ObjectNode answer) {
        if (lockIsAlive) {
            lockRevision = revision;
        }
        if (!lock.isEmpty()) {
            answer.putArray("kvs").addObject().put("value", lock).put("mod_revision", lockRevision);
        }
        return ok(answer);
    }

    private String metrics(long self) {
        var text = new StringBuilder();
        for (var id : seenByOthers) {
            text.append("etcd_network_active_peers{Local=\"%x\",Remote=\"%x\"} 1\n".formatted(self, id));
        }
        return text.toString();
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            var bytes = body.getBytes(UTF_8);
            exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() throws IOException {
        serversByPort.values().forEach(server -> server.stop(0));
        closedPorts.close();
    }
}

package turtlelab.labctl.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import turtlelab.ctl.client.Member;
import turtlelab.join.base.Reason;
import turtlelab.join.tls.Tls;
import turtlelab.join.tls.TlsTrouble;

/**
 * An HTTP client of one node, with a timeout and no failover. Works with turtled and etcd 3.4. Thread-safe.
 */
public final class NodeClient {

    private static final JsonMapper JSON = new JsonMapper();
    private static final int OK = 200;
    private static final String NO_USER = "user name is empty";

    private final HttpClient http;
    private final String url;
    private final Duration limit;
    private final String login;

    /**
 * A client of the node with this client URL.
 * @param http shared by all clients of a program; see {@link #transport}
 * @param limit the timeout of each request
 */
    public NodeClient(HttpClient http, String url, Duration limit) {
        this(http, url, limit, "");
    }

    /**
 * A client that logs in with {@code USER:PASSWORD} when the node requires a user.
 */
    public NodeClient(HttpClient http, String url, Duration limit, String login) {
        this.login = login;
        this.http = http;
        this.url = url;
        this.limit = limit;
    }

    /**
 * The shared HTTP client: HTTP/1.1, and never through a proxy.
 */
    public static HttpClient transport() {
        return transport(Tls.NONE);
    }

    /**
 * The shared HTTP client, with TLS credentials.
 */
    public static HttpClient transport(Tls tls) {
        return HttpClient.newBuilder()
                .sslContext(tls.context())
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(Duration.ofSeconds(2))
                .build();
    }

    public String url() {
        return url;
    }

    /**
 * Prometheus text with the named metric; etcd also returns all others.
 */
    public Answer<String> metrics(String name) {
        var request = request("/metrics?name%5B%5D=" + name).GET();
        return ask(request, response -> new Answer.Given<>(response.body()));
    }

    /**
 * The v2 API's response for this key, which begins with a slash.
 */
    public Answer<JsonNode> v2(String key) {
        return ask(request("/v2/keys" + key).GET(), expecting(OK, json -> json));
    }

    /**
 * Makes a streaming call to the gateway.
 */
    InputStream stream(String path, Map<String, ?> body) throws IOException, InterruptedException {
        var request = post(path, body);
        token().found().ifPresent(token -> request.header("Authorization", token));
        return http.send(request.build(), BodyHandlers.ofInputStream()).body();
    }

    /**
 * Why the node cannot serve a linearizable read, according to {@code /health}; empty if it can.
 */
    public Answer<String> complaint() {
        return complaint("");
    }

    /**
 * The health error, ignoring NOSPACE: a full node still serves reads and takes part in Raft.
 */
    public Answer<String> complaintButOfSpace() {
        return complaint("?exclude=NOSPACE");
    }

    private Answer<String> complaint(String question) {
        return ask(
                request("/health" + question).GET(),
                response ->
                        new Answer.Given<>(
                                read(response.body()).path("health").asBoolean(false)
                                        ? ""
                                        : "it says it is not healthy: " + response.body().strip()));
    }

    /**
 * Succeeds only if the node can serve a linearizable read.
 */
    public Answer<Boolean> health() {
        return switch (complaint()) {
            case Answer.Given<String>(var words) when words.isEmpty() -> new Answer.Given<>(true);
            case Answer.Given<String>(var words) -> new Answer.Missing<>(words);
            case Answer.Missing<String>(var why) -> new Answer.Missing<>(why);
        };
    }

    /** Its role, term and indexes; needs no user. */
    public Answer<NodeStatus> status() {
        var answer =
                ask(post("/v3/maintenance/status", Map.of()), expecting(OK, NodeClient::status));
        return wantsAUser(answer)
                ? ask(request("/debug/vars").GET(), expecting(OK, NodeClient::openStatus))
                : answer;
    }

    /** The cluster's members as this node knows them, by ascending ID. */
    public Answer<List<Member>> members() {
        var answer =
                call(
                        "/v3/cluster/member/list",
                        Map.of(),
                        json ->
                                json.path("members")
                                        .valueStream()
                                        .map(NodeClient::v3Member)
                                        .toList());
        if (answer.found().isPresent()) {
            return answer;
        }
        // Where v2 is on, it also serves learners and callers without credentials.
        var v2 = ask(request("/v2/members").GET(), expecting(OK, NodeClient::members));
        return v2.found().isPresent() ? v2 : answer;
    }

    /** Adds a voting member with this peer URL; the cluster counts it from now on. */
    public Answer<Member> addMember(String peerUrl) {
        return add(peerUrl, false);
    }

    /**
 * Adds a learner, which does not change the quorum.
 */
    public Answer<Member> addLearner(String peerUrl) {
        return add(peerUrl, true);
    }

    private Answer<Member> add(String peerUrl, boolean learner) {
        return call(
                "/v3/cluster/member/add",
                Map.of("peerURLs", List.of(peerUrl), "isLearner", learner),
                json -> v3Member(json.path("member")));
    }

    /**
 * Promotes a learner to voter; rejected until it has caught up.
 */
    public Answer<Boolean> promoteMember(String id) {
        var number = decimal(id);
        return call("/v3/cluster/member/promote", Map.of("ID", number), _ -> true);
    }

    /**
 * The members that are learners.
 */
    public Answer<List<Member>> learners() {
        return call(
                "/v3/cluster/member/list",
                Map.of(),
                json ->
                        StreamSupport.stream(json.path("members").spliterator(), false)
                                .filter(it -> it.path("isLearner").asBoolean(false))
                                .map(NodeClient::v3Member)
                                .toList());
    }

    /**
 * Removes a member permanently.
 */
    public Answer<Boolean> removeMember(String id) {
        return call("/v3/cluster/member/remove", Map.of("ID", decimal(id)), _ -> true);
    }

    /**
 * Disarms a member's CORRUPT alarm; ID 0 selects an alarm without a member.
 */
    public Answer<Boolean> disarmCorrupt(String id) {
        var number = decimal(id);
        return call(
                "/v3/maintenance/alarm",
                Map.of("action", "DEACTIVATE", "memberID", number, "alarm", "CORRUPT"),
                _ -> true);
    }

    /** Calls the v3 JSON gateway. */
    public <T> Answer<T> call(String path, Map<String, ?> body, Function<JsonNode, T> reader) {
        var answer = ask(post(path, body), expecting(OK, reader));
        if (!wantsAUser(answer)) {
            return answer;
        }
        return switch (token()) {
            case Answer.Given<String>(var token) ->
                    ask(post(path, body).header("Authorization", token), expecting(OK, reader));
            case Answer.Missing<String>(var why) -> new Answer.Missing<>(why);
        };
    }

    /** Logs in. */
    public Answer<String> token() {
        var parts = login.split(":", 2);
        return parts.length < 2
                ? new Answer.Missing<>("authentication is on: export ETCDCTL_USER=root:PASSWORD")
                : ask(
                        post(
                                "/v3/auth/authenticate",
                                Map.of("name", parts[0], "password", parts[1])),
                        expecting(OK, json -> json.path("token").asText()));
    }

    private static boolean wantsAUser(Answer<?> answer) {
        return answer instanceof Answer.Missing<?>(var why) && why.contains(NO_USER);
    }

    private HttpRequest.Builder post(String path, Map<String, ?> body) {
        return request(path).POST(BodyPublishers.ofString(JSON.valueToTree(body).toString()));
    }

    private static String decimal(String id) {
        return Long.toUnsignedString(Long.parseUnsignedLong(id, 16));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url + path)).timeout(limit);
    }

    private <T> Answer<T> ask(
            HttpRequest.Builder request, Function<HttpResponse<String>, Answer<T>> reader) {
        try {
            return reader.apply(http.send(request.build(), BodyHandlers.ofString()));
        } catch (ConnectException _) {
            return new Answer.Missing<>("connection to " + url + " refused");
        } catch (HttpTimeoutException _) {
            return new Answer.Missing<>(
                    "no answer from %s within %.1f s".formatted(url, limit.toMillis() / 1000.0));
        } catch (IOException e) {
            // A forwarded port accepts the connection even when no daemon listens behind it.
            var reason =
                    Reason.of(e).contains("received no bytes")
                            ? "connection closed without a response"
                            : Reason.of(e);
            return new Answer.Missing<>(url + ": " + TlsTrouble.in(e).orElse(reason));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Answer.Missing<>("interrupted");
        }
    }

    private <T> Function<HttpResponse<String>, Answer<T>> expecting(
            int code, Function<JsonNode, T> reader) {
        return response ->
                response.statusCode() == code
                        ? new Answer.Given<>(reader.apply(read(response.body())))
                        : new Answer.Missing<>(
                                "%s answered %d: %s"
                                        .formatted(
                                                url,
                                                response.statusCode(),
                                                response.body().strip()));
    }

    private static JsonNode read(String body) {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException _) { // then it has none of the fields we look for
            return JSON.missingNode();
        }
    }

    private static NodeStatus status(JsonNode json) {
        var header = json.path("header");
        return new NodeStatus(
                number(header.path("member_id")),
                number(json.path("leader")),
                number(json.path("raftTerm")),
                number(json.path("raftIndex")),
                number(json.path("raftAppliedIndex")),
                number(header.path("revision")),
                json.path("isLearner").asBoolean(false),
                json.path("version").asText(),
                isCorrupt(json),
                texts(json.path("errors")).stream().anyMatch(it -> it.contains("alarm:NOSPACE")));
    }

    private static NodeStatus openStatus(JsonNode vars) {
        var raft = vars.path("raft.status");
        var own = vars.path("turtled");
        var id = raft.path("id").asText("0");
        var alarms = texts(own.path("alarms"));
        return new NodeStatus(
                Long.parseUnsignedLong(id, 16),
                Long.parseUnsignedLong(raft.path("lead").asText("0"), 16),
                number(raft.path("term")),
                number(raft.path("commit")),
                number(raft.path("applied")),
                number(own.path("revision")),
                own.path("learner").asBoolean(),
                own.path("version").asText(),
                alarms.contains(id + " CORRUPT"),
                alarms.stream().anyMatch(it -> it.endsWith(" NOSPACE")));
    }

    /**
 * Whether a CORRUPT alarm names the responding node itself.
 */
    private static boolean isCorrupt(JsonNode status) {
        var alarm =
                "memberID:%s alarm:CORRUPT"
                        .formatted(status.path("header").path("member_id").asText());
        return texts(status.path("errors")).stream().anyMatch(it -> it.startsWith(alarm));
    }

    /** The gateway writes 64-bit numbers as text and leaves zeros out. */
    private static long number(JsonNode json) {
        return json.isMissingNode() ? 0 : Long.parseUnsignedLong(json.asText());
    }

    private static List<Member> members(JsonNode json) {
        return StreamSupport.stream(json.path("members").spliterator(), false)
                .map(NodeClient::member)
                .toList();
    }

    private static Member member(JsonNode json) {
        return new Member(
                json.path("id").asText(),
                json.path("name").asText(),
                texts(json.path("peerURLs")),
                texts(json.path("clientURLs")));
    }

    private static Member v3Member(JsonNode json) {
        return new Member(
                Long.toHexString(number(json.path("ID"))),
                json.path("name").asText(),
                texts(json.path("peerURLs")),
                texts(json.path("clientURLs")));
    }

    private static List<String> texts(JsonNode json) {
        return StreamSupport.stream(json.spliterator(), false).map(JsonNode::asText).toList();
    }
}

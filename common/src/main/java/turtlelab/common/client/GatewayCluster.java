package turtlelab.common.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import turtlelab.common.base.IoErrors;
import turtlelab.common.base.Json;
import turtlelab.common.http.SimpleHttp;
import turtlelab.common.tls.Tls;
import turtlelab.common.tls.TlsErrors;

/**
 * The etcd client of labctl and of joining nodes, over the v3 JSON gateway. Reads try each client
 * URL in turn; a change fails over only if it cannot have been applied. A learner does not serve
 * clients and is skipped.
 */
public final class GatewayCluster {
    private final ClientConfig config;
    private final boolean resendsWrites;

    public GatewayCluster(ClientConfig config) {
        this(config, true);
    }

    private GatewayCluster(ClientConfig config, boolean resendsWrites) {
        this.config = config;
        this.resendsWrites = resendsWrites;
    }

    /** Creates a client without credentials. */
    public GatewayCluster(List<String> clientUrls, Duration timeout) {
        this(ClientConfig.of(clientUrls, timeout));
    }

    public ClientConfig config() {
        return config;
    }

    public List<String> clientUrls() {
        return config.endpoints();
    }

    /** The same client, but every write is applied at most once, not only membership changes. */
    public GatewayCluster atMostOnce() {
        return new GatewayCluster(config, false);
    }

    /** The same client, trying the URL with this index first; it wraps around. */
    GatewayCluster startingAt(int index) {
        var urls = new ArrayList<>(clientUrls());
        Collections.rotate(urls, -index);
        return new GatewayCluster(
                new ClientConfig(urls, config.credentials(), config.timeout(), config.route()), resendsWrites);
    }

    public RemoteKeySpace keys() {
        return new RemoteKeySpace(this);
    }

    public RemoteAccounts accounts() {
        return new RemoteAccounts(this);
    }

    /** Thrown when no URL responded; the cause is the last one's failure. */
    public static final class UnreachableException extends IOException {
        private static final long serialVersionUID = 1;

        UnreachableException(String message, @Nullable IOException last) {
            super(message, last);
        }
    }

    /** The result of a change: the affected member, and all members afterwards. */
    public record Changed(RemoteMember member, List<RemoteMember> members) {}

    /** The member list from the first URL that responds. */
    public List<RemoteMember> members() throws IOException, GatewayException {
        return members(send("/v3/cluster/member/list", Map.of(), true));
    }

    public Changed add(List<String> peerUrls, boolean learner) throws IOException, GatewayException {
        var body = new LinkedHashMap<String, Object>();
        body.put("peerURLs", peerUrls);
        body.put("isLearner", learner);
        var response = send("/v3/cluster/member/add", body, false);
        return new Changed(RemoteMember.of(response.path("member"), "ID"), members(response));
    }

    public List<RemoteMember> remove(long id) throws IOException, GatewayException {
        return members(change("remove", Map.of("ID", Long.toUnsignedString(id))));
    }

    public List<RemoteMember> update(long id, List<String> peerUrls) throws IOException, GatewayException {
        return members(change("update", Map.of("ID", Long.toUnsignedString(id), "peerURLs", peerUrls)));
    }

    public List<RemoteMember> promote(long id) throws IOException, GatewayException {
        return members(change("promote", Map.of("ID", Long.toUnsignedString(id))));
    }

    private JsonNode change(String operation, Map<String, ?> body) throws IOException, GatewayException {
        return send("/v3/cluster/member/" + operation, body, false);
    }

    /** The status of the first member that responds. */
    public NodeStatus status() throws IOException, GatewayException {
        return NodeStatus.of(call("/v3/maintenance/status", Map.of()));
    }

    /** The problems that the first member that responds knows of: a missing leader, and the alarms of all members. */
    public List<String> statusErrors() throws IOException, GatewayException {
        return Json.texts(call("/v3/maintenance/status", Map.of()).path("errors"));
    }

    /** Makes the leader, which must be the first URL's member, hand over to this voter. */
    public void transferLeadership(long id) throws IOException, GatewayException {
        send("/v3/maintenance/transfer-leadership", Map.of("targetID", Long.toUnsignedString(id)), false);
    }

    /** Disarms a member's CORRUPT alarm; ID 0 selects an alarm without a member. */
    public void disarmCorrupt(long id) throws IOException, GatewayException {
        write(
                "/v3/maintenance/alarm",
                Map.of("action", "DEACTIVATE", "memberID", Long.toUnsignedString(id), "alarm", "CORRUPT"));
    }

    /**
     * The peer connectivity that the first URL's member reports, if any, in the gauge {@code
     * etcd_network_active_peers}.
     */
    public Map<Long, Boolean> activePeers() {
        try {
            var reply = config.http().send(SimpleHttp.Request.get(clientUrls().getFirst() + "/metrics"));
            return MetricSample.parse(reply.body(), "etcd_network_active_peers").stream()
                    .filter(it -> it.label("Remote").matches("[0-9a-f]{1,16}"))
                    .collect(Collectors.toMap(
                            it -> Long.parseUnsignedLong(it.label("Remote"), 16),
                            it -> it.value() != 0,
                            Boolean::logicalOr));
        } catch (IOException _) {
            return Map.of();
        }
    }

    /** Sends a request that is safe to repeat. */
    JsonNode call(String path, Map<String, ?> body) throws IOException, GatewayException {
        return send(path, body, true);
    }

    JsonNode write(String path, Map<String, ?> body) throws IOException, GatewayException {
        return send(path, body, resendsWrites);
    }

    /** Calls a gateway path; a request that is not repeatable is applied at most once. */
    JsonNode send(String path, Map<String, ?> body, boolean repeatable) throws IOException, GatewayException {
        var failures = new ArrayList<String>();
        var learner = Optional.<GatewayException>empty();
        @Nullable IOException last = null;
        for (var url : clientUrls()) {
            try {
                return sendAsUser(url, path, Json.write(body), repeatable);
            } catch (IOException e) {
                failures.add(url + ": " + TlsErrors.describe(e).orElse(IoErrors.describe(e)));
                last = e;
                if (!repeatable && mayHaveBeenDone(e)) {
                    break;
                }
            } catch (GatewayException e) {
                if (!e.isFromLearner()) {
                    throw e;
                }
                learner = Optional.of(e);
            }
        }
        if (learner.isPresent() && failures.isEmpty()) {
            throw learner.get();
        }
        throw new UnreachableException(String.join("; ", failures), last);
    }

    private JsonNode sendAsUser(String url, String path, String body, boolean repeatable)
            throws IOException, GatewayException {
        var request = SimpleHttp.Request.postJson(url + path, body).repeatable(repeatable);
        var login = config.credentials().login();
        try {
            return read(
                    config.http().send(request.withToken(login.map(Login::token).orElse(""))));
        } catch (GatewayException e) {
            if (!Login.isTokenError(e.getMessage())) {
                throw e;
            }
            if (login.isPresent()) {
                return read(config.http().send(request.withToken(logIn(url, login.get()))));
            }
            if (!CertificateCalls.has(path)
                    || config.credentials().userTls().get().equals(Tls.NONE)) {
                throw e;
            }
            return CertificateCalls.send(config, url, path, Json.read(body));
        }
    }

    /** Opens a streaming call at the first URL. A stream cannot be resent, so it logs in first. */
    InputStream stream(String path, Map<String, ?> body, Duration idleTimeout) throws IOException, GatewayException {
        var url = clientUrls().getFirst();
        var login = config.credentials().login();
        var request = SimpleHttp.Request.postJson(url + path, Json.write(body))
                .withToken(login.isPresent() ? logIn(url, login.get()) : "");
        return config.http().stream(request, idleTimeout);
    }

    private String logIn(String url, Login login) throws IOException, GatewayException {
        var body = Json.write(Map.of("name", login.user(), "password", login.password()));
        var request = SimpleHttp.Request.postJson(url + "/v3/auth/authenticate", body);
        try {
            login.setToken(read(config.http().send(request)).path("token").asText());
        } catch (GatewayException e) {
            if (!Login.AUTH_DISABLED.equals(e.getMessage())) {
                throw e;
            }
            login.setToken("");
        }
        return login.token();
    }

    private static boolean mayHaveBeenDone(IOException failure) {
        return !(failure instanceof ConnectException || failure instanceof SSLHandshakeException);
    }

    private static JsonNode read(SimpleHttp.Reply reply) throws GatewayException {
        var response = Json.read(reply.body());
        if (reply.status() != 200) {
            var text = response.path("message").asText(response.path("error").asText(reply.body()));
            throw new GatewayException(reply.status(), text.isBlank() ? "status " + reply.status() : text.strip());
        }
        return response;
    }

    private static List<RemoteMember> members(JsonNode response) {
        return RemoteMember.listOf(response.path("members"), "ID");
    }
}

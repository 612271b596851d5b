package turtlelab.join.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import turtlelab.join.base.Http;
import turtlelab.join.base.Json;
import turtlelab.join.base.Reason;

/**
 * A client for a cluster's v3 JSON gateway. Reads try each client URL in turn; a change fails over only if it cannot have been applied. A learner does not serve clients and is skipped.
 */
public final class Cluster {
    private final List<String> clientUrls;
    private final Duration limit;
    private final Pass pass;

    /**
 * Creates a client without credentials.
 * @param limit for each request
 */
    public Cluster(List<String> clientUrls, Duration limit) {
        this(clientUrls, limit, Pass.NONE);
    }

    /**
 * Creates a client with certificates or a token.
 */
    public Cluster(List<String> clientUrls, Duration limit, Pass pass) {
        this.pass = pass;
        this.clientUrls = List.copyOf(clientUrls);
        this.limit = limit;
    }

    public List<String> clientUrls() {
        return clientUrls;
    }

    /**
 * The result of a change: the affected member, and all members afterwards.
 */
    public record Changed(Member member, List<Member> members) {}

    /**
 * The status that a member reports.
 */
    public record Status(long cluster, long member, long leader, long term, boolean learner) {}

    /**
 * The member list from the first URL that responds.
 */
    public List<Member> members() throws IOException, ClusterRefused {
        return members(ask("/v3/cluster/member/list", Map.of(), true));
    }

    public Changed add(List<String> peerUrls, boolean learner) throws IOException, ClusterRefused {
        var body = new LinkedHashMap<String, Object>();
        body.put("peerURLs", peerUrls);
        body.put("isLearner", learner);
        var answer = ask("/v3/cluster/member/add", body, false);
        return new Changed(member(answer.path("member")), members(answer));
    }

    public List<Member> remove(long id) throws IOException, ClusterRefused {
        return members(change("remove", Map.of("ID", Long.toUnsignedString(id))));
    }

    public List<Member> update(long id, List<String> peerUrls) throws IOException, ClusterRefused {
        return members(
                change("update", Map.of("ID", Long.toUnsignedString(id), "peerURLs", peerUrls)));
    }

    public List<Member> promote(long id) throws IOException, ClusterRefused {
        return members(change("promote", Map.of("ID", Long.toUnsignedString(id))));
    }

    private JsonNode change(String verb, Map<String, ?> body) throws IOException, ClusterRefused {
        return ask("/v3/cluster/member/" + verb, body, false);
    }

    /**
 * The status of the first member that responds.
 */
    public Status status() throws IOException, ClusterRefused {
        var answer = ask("/v3/maintenance/status", Map.of(), true);
        return new Status(
                id(answer.path("header").path("cluster_id")),
                id(answer.path("header").path("member_id")),
                id(answer.path("leader")),
                answer.path("raftTerm").asLong(),
                answer.path("isLearner").asBoolean());
    }

    /**
 * The peer connectivity that the first URL's member reports, if any, in the gauge {@code etcd_network_active_peers}.
 */
    public Map<Long, Boolean> peersSeen() {
        try {
            var reply =
                    PlainText.send(
                            Http.Request.get(clientUrls.getFirst() + "/metrics"),
                            limit,
                            pass.tls());
            return reply.status() == 200 ? ActivePeers.read(reply.body()) : Map.of();
        } catch (IOException _) {
            return Map.of();
        }
    }

    /**
 * Calls any other gateway path; the request must be safe to repeat.
 */
    public JsonNode call(String path, Map<String, ?> body) throws IOException, ClusterRefused {
        return ask(path, body, true);
    }

    private JsonNode ask(String path, Map<String, ?> body, boolean repeatable)
            throws IOException, ClusterRefused {
        var failures = new ArrayList<String>();
        var learner = Optional.<ClusterRefused>empty();
        @Nullable IOException last = null;
        for (var url : clientUrls) {
            try {
                return read(
                        PlainText.send(
                                Http.Request.postJson(url + path, Json.write(body))
                                        .withToken(pass.token())
                                        .repeatable(repeatable),
                                limit,
                                pass.tls()));
            } catch (IOException e) {
                failures.add(url + ": " + Reason.of(e));
                last = e;
                if (!repeatable && mayHaveBeenDone(e)) {
                    break;
                }
            } catch (ClusterRefused e) {
                if (!e.isOfLearner()) {
                    throw e;
                }
                learner = Optional.of(e);
            }
        }
        if (learner.isPresent() && failures.isEmpty()) {
            throw learner.get();
        }
        throw new IOException(String.join("; ", failures), last);
    }

    private static boolean mayHaveBeenDone(IOException failure) {
        return !(failure instanceof ConnectException || failure instanceof PlainText.NotTried);
    }

    private static JsonNode read(Http.Reply reply) throws ClusterRefused {
        var answer = Json.read(reply.body());
        if (reply.status() != 200) {
            var text = answer.path("message").asText(answer.path("error").asText(reply.body()));
            throw new ClusterRefused(text.isBlank() ? "status " + reply.status() : text.strip());
        }
        return answer;
    }

    private static List<Member> members(JsonNode answer) {
        return StreamSupport.stream(answer.path("members").spliterator(), false)
                .map(Cluster::member)
                .toList();
    }

    private static Member member(JsonNode json) {
        return new Member(
                id(json.path("ID")),
                json.path("name").asText(),
                Json.texts(json.path("peerURLs")),
                Json.texts(json.path("clientURLs")),
                json.path("isLearner").asBoolean());
    }

    private static long id(JsonNode number) {
        return Optional.of(number.asText())
                .filter(text -> text.matches("\\d{1,20}"))
                .map(Long::parseUnsignedLong)
                .orElse(0L);
    }
}

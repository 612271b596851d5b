package turtlelab.join.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;
import turtlelab.join.base.Http;
import turtlelab.join.base.Json;
import turtlelab.join.tls.Tls;

/**
 * A client for the HTTP endpoints of a member's peer port: liveness and the member list.
 */
public record PeerPort(String url, Duration limit, Tls tls) {
    /**
 * Creates a client without TLS.
 */
    public PeerPort(String url, Duration limit) {
        this(url, limit, Tls.NONE);
    }

    /**
 * This member's view of the membership; empty if the request fails.
 */
    public Optional<List<Member>> members() {
        try {
            return Optional.of(ask());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /**
 * This member's view of the membership; throws if the request fails.
 */
    public List<Member> ask() throws IOException {
        var reply = PlainText.send(Http.Request.get(url + "/members"), limit, tls);
        if (reply.status() != 200) {
            throw new IOException("status " + reply.status());
        }
        return read(Json.read(reply.body()), "id");
    }

    /**
 * The published client URLs that this member knows of.
 */
    public List<String> clientUrls() {
        return members().stream()
                .flatMap(List::stream)
                .flatMap(member -> member.clientUrls().stream())
                .distinct()
                .toList();
    }

    /**
 * The cluster ID, which is available before there is a leader.
 */
    public String clusterId() throws IOException {
        var reply = PlainText.send(Http.Request.get(url + "/members"), limit, tls);
        if (reply.clusterId().isEmpty()) {
            throw new IOException("status " + reply.status() + " and no cluster ID");
        }
        return reply.clusterId();
    }

    /**
 * Throws if the peer port does not respond successfully.
 */
    public void probe() throws IOException {
        var reply = PlainText.send(Http.Request.get(url + "/raft/probing"), limit, tls);
        if (reply.status() != 200) {
            throw new IOException("status " + reply.status());
        }
    }

    /** Reads a member list; the gateway's differs only in the name of the ID field. */
    public static List<Member> read(JsonNode members, String idField) {
        return StreamSupport.stream(members.spliterator(), false)
                .map(it -> member(it, idField))
                .toList();
    }

    private static Member member(JsonNode json, String idField) {
        return new Member(
                Long.parseUnsignedLong(json.path(idField).asText("0")),
                json.path("name").asText(),
                Json.texts(json.path("peerURLs")),
                Json.texts(json.path("clientURLs")),
                json.path("isLearner").asBoolean());
    }
}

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

/** What a member's peer port tells anybody who asks: that it lives, and who the members are. */
public record PeerPort(String url, Duration limit, Tls tls) {
    /** For who has no certificates. */
    public PeerPort(String url, Duration limit) {
        this(url, limit, Tls.NONE);
    }

    /** The members as this one knows them; empty when it does not answer or is not one. */
    public Optional<List<Member>> members() {
        try {
            return Optional.of(ask());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** The members as this one knows them; throws with the reason when it does not tell. */
    public List<Member> ask() throws IOException {
        var reply = PlainText.send(Http.Request.get(url + "/members"), limit, tls);
        if (reply.status() != 200) {
            throw new IOException("status " + reply.status());
        }
        return read(Json.read(reply.body()), "id");
    }

    /** Where clients reach the members, as far as they have published it and this one knows. */
    public List<String> clientUrls() {
        return members().stream()
                .flatMap(List::stream)
                .flatMap(member -> member.clientUrls().stream())
                .distinct()
                .toList();
    }

    /** The cluster that it belongs to, which it knows before there is a leader. */
    public String clusterId() throws IOException {
        var reply = PlainText.send(Http.Request.get(url + "/members"), limit, tls);
        if (reply.clusterId().isEmpty()) {
            throw new IOException("status " + reply.status() + " and no cluster ID");
        }
        return reply.clusterId();
    }

    /** Throws with the reason when nobody listens there. */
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

package turtlelab.common.client;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.common.base.Json;
import turtlelab.common.http.SimpleHttp;
import turtlelab.common.tls.Tls;

/** A client for the HTTP endpoints of a member's peer port: liveness and the member list. */
public record PeerPortClient(String url, Duration timeout, Tls tls) {
    /** Creates a client without TLS. */
    public PeerPortClient(String url, Duration timeout) {
        this(url, timeout, Tls.NONE);
    }

    /** This member's view of the membership; empty if the request fails. */
    public Optional<List<RemoteMember>> members() {
        try {
            return Optional.of(fetchMembers());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** This member's view of the membership; throws if the request fails. */
    public List<RemoteMember> fetchMembers() throws IOException {
        var reply = SimpleHttp.send(SimpleHttp.Request.get(url + "/members"), timeout, tls);
        if (reply.status() != 200) {
            throw new IOException("status " + reply.status());
        }
        return RemoteMember.listOf(Json.read(reply.body()), "id");
    }

    /** The published client URLs that this member knows of. */
    public List<String> clientUrls() {
        return members().stream()
                .flatMap(List::stream)
                .flatMap(member -> member.clientUrls().stream())
                .distinct()
                .toList();
    }

    /** The cluster ID, which is available before there is a leader. */
    public String clusterId() throws IOException {
        var reply = SimpleHttp.send(SimpleHttp.Request.get(url + "/members"), timeout, tls);
        if (reply.clusterId().isEmpty()) {
            throw new IOException("status " + reply.status() + " and no cluster ID");
        }
        return reply.clusterId();
    }

    /**
     * The hash of the keys up to this revision, or up to the newest for 0; empty if the member cannot tell. Unlike the
     * client API this needs no login, which would be written to the Raft log.
     */
    public Optional<KeyHash> hashKeys(long revision) {
        // etcd reads the revision from the body, and turtled from the query.
        var request = new SimpleHttp.Request(
                "GET",
                url + "/members/hashkv?revision=" + revision,
                "application/json",
                "{\"revision\":" + revision + "}");
        try {
            var json = Json.read(SimpleHttp.send(request, timeout, tls).body());
            long newest = json.path("hash_revision")
                    .asLong(json.at("/header/revision").asLong());
            return json.has("hash")
                    ? Optional.of(new KeyHash(
                            json.path("hash").asLong(),
                            revision > 0 ? revision : newest,
                            Math.max(0, json.path("compact_revision").asLong())))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Whether the cluster is being downgraded; empty if the member cannot tell. */
    public Optional<Boolean> isDowngrading() {
        try {
            var reply = SimpleHttp.send(SimpleHttp.Request.get(url + "/downgrade/enabled"), timeout, tls);
            return reply.status() == 200 ? Optional.of(reply.body().strip().equals("true")) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Throws if the peer port does not respond successfully. */
    public void probe() throws IOException {
        var reply = SimpleHttp.send(SimpleHttp.Request.get(url + "/raft/probing"), timeout, tls);
        if (reply.status() != 200) {
            throw new IOException("status " + reply.status());
        }
    }
}

package turtlelab.common.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import turtlelab.common.base.Json;

/**
 * A member as the cluster lists it.
 *
 * @param name empty until it has run once
 * @param clientUrls as it published them; empty until it has run once
 */
public record RemoteMember(long id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {
    public RemoteMember {
        peerUrls = peerUrls.stream().sorted().toList();
        clientUrls = List.copyOf(clientUrls);
    }

    /** The ID as etcd prints it, without leading zeros. */
    public String hex() {
        return Long.toHexString(id);
    }

    public boolean started() {
        return !name.isEmpty() || !clientUrls.isEmpty();
    }

    /** Whether it is the entry for a node at these URLs that has yet to start. */
    public boolean isUnstartedAt(List<String> urls) {
        return !started() && peerUrls.equals(urls);
    }

    /** A name for messages: the member's name, or else its ID and peer URLs. */
    public String displayName() {
        return name.isEmpty() ? hex() + " at " + String.join(",", peerUrls) : name;
    }

    /** Reads a member of the gateway or of the peer port, which differ in the name of the ID. */
    static RemoteMember of(JsonNode json, String idField) {
        return new RemoteMember(
                GatewayJson.unsigned(json.path(idField)),
                json.path("name").asText(),
                Json.texts(json.path("peerURLs")),
                Json.texts(json.path("clientURLs")),
                json.path("isLearner").asBoolean());
    }

    static List<RemoteMember> listOf(JsonNode array, String idField) {
        return array.valueStream().map(it -> of(it, idField)).toList();
    }
}

package turtlelab.common.client;

import static turtlelab.common.client.GatewayJson.unsigned;

import com.fasterxml.jackson.databind.JsonNode;
import turtlelab.common.base.Json;

/**
 * A node's own view of itself, from the Status call. IDs are unsigned 64-bit.
 *
 * @param leader the leader's member ID, 0 while it knows none
 * @param commitIndex index of the last log entry that it knows to be committed
 * @param appliedIndex index of the last log entry that its state contains
 * @param revision the revision of the key-value store
 * @param isCorrupt whether a CORRUPT alarm names this node
 * @param isFull whether a NOSPACE alarm blocks writes, since a member has reached its quota
 * @param clusterId 0 if the node does not tell
 */
public record NodeStatus(
        long memberId,
        long leader,
        long term,
        long commitIndex,
        long appliedIndex,
        long revision,
        boolean isLearner,
        String version,
        boolean isCorrupt,
        boolean isFull,
        long clusterId) {

    public boolean isLeader() {
        return leader != 0 && leader == memberId;
    }

    public boolean knowsALeader() {
        return leader != 0;
    }

    /** Reads the gateway's response. */
    static NodeStatus of(JsonNode json) {
        var header = json.path("header");
        var errors = Json.texts(json.path("errors"));
        // etcd 3.7 separates the fields by one or two spaces.
        var ownAlarm =
                "memberID:%s alarm:CORRUPT".formatted(header.path("member_id").asText());
        return new NodeStatus(
                unsigned(header.path("member_id")),
                unsigned(json.path("leader")),
                unsigned(json.path("raftTerm")),
                unsigned(json.path("raftIndex")),
                unsigned(json.path("raftAppliedIndex")),
                unsigned(header.path("revision")),
                json.path("isLearner").asBoolean(),
                json.path("version").asText(),
                errors.stream().anyMatch(it -> it.replaceAll(" +", " ").startsWith(ownAlarm)),
                errors.stream().anyMatch(it -> it.contains("alarm:NOSPACE")),
                unsigned(header.path("cluster_id")));
    }

    /** Reads {@code /debug/vars}, which needs no user but has no cluster ID. */
    public static NodeStatus ofDebugVars(JsonNode vars) {
        var raft = vars.path("raft.status");
        var own = vars.path("turtled");
        var id = raft.path("id").asText("0");
        var alarms = Json.texts(own.path("alarms"));
        return new NodeStatus(
                Long.parseUnsignedLong(id, 16),
                Long.parseUnsignedLong(raft.path("lead").asText("0"), 16),
                unsigned(raft.path("term")),
                unsigned(raft.path("commit")),
                unsigned(raft.path("applied")),
                unsigned(own.path("revision")),
                own.path("learner").asBoolean(),
                own.path("version").asText(),
                alarms.contains(id + " CORRUPT"),
                alarms.stream().anyMatch(it -> it.endsWith(" NOSPACE")),
                0);
    }
}

package turtlelab.common.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import turtlelab.api.AlarmRequest;
import turtlelab.api.AlarmType;
import turtlelab.api.ClusterGrpc;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.Member;
import turtlelab.api.MemberAddRequest;
import turtlelab.api.MemberListRequest;
import turtlelab.api.MemberPromoteRequest;
import turtlelab.api.MemberRemoveRequest;
import turtlelab.api.MemberUpdateRequest;
import turtlelab.api.MoveLeaderRequest;
import turtlelab.common.base.Json;
import turtlelab.common.client.grpc.GrpcChannels;

/**
 * The gateway's requests for membership changes, sent over gRPC. The gateway knows a user only by a token, which
 * takes a password, while gRPC also takes the user's name from a client certificate.
 */
final class CertificateCalls {

    private static final Pattern PATHS = Pattern.compile(
            "/v3/(cluster/member/(list|add|remove|update|promote)|maintenance/(transfer-leadership|alarm))");

    private CertificateCalls() {}

    /** Whether the request at this path of the gateway can be sent so. */
    static boolean has(String path) {
        return PATHS.matcher(path).matches();
    }

    /** Sends the request once, with the user's certificate. Of the response, it returns the members. */
    static JsonNode send(ClientConfig config, String url, String path, JsonNode body)
            throws IOException, GatewayException {
        var credentials = ClientCredentials.of(config.credentials().userTls().get(), Optional.empty());
        var channel = GrpcChannels.to(url, credentials).disableRetry().build();
        try {
            var deadline = io.grpc.Deadline.after(config.timeout().toMillis(), TimeUnit.MILLISECONDS);
            return call(GrpcChannels.withDeadline(channel, deadline), path, body);
        } catch (StatusRuntimeException e) {
            var text = String.valueOf(e.getStatus().getDescription());
            if (text.startsWith("etcdserver: ")) {
                throw new GatewayException(e.getStatus().getCode() == Status.Code.UNAVAILABLE ? 503 : 400, text);
            }
            var cause = e.getCause() == null ? text : e.getCause().getMessage();
            throw new IOException("the request with the user's certificate failed: " + cause, e);
        } finally {
            channel.shutdownNow();
        }
    }

    private static JsonNode call(Channel channel, String path, JsonNode body) {
        var cluster = ClusterGrpc.newBlockingStub(channel);
        long id = GatewayJson.unsigned(body.path("ID"));
        var urls = Json.texts(body.path("peerURLs"));
        return switch (path.substring(path.lastIndexOf('/') + 1)) {
            case "list" ->
                toJson(cluster.memberList(MemberListRequest.getDefaultInstance())
                        .getMembersList());
            case "add" -> {
                var request = MemberAddRequest.newBuilder()
                        .addAllPeerURLs(urls)
                        .setIsLearner(body.path("isLearner").asBoolean());
                var added = cluster.memberAdd(request.build());
                yield toJson(added.getMembersList()).set("member", toJson(added.getMember()));
            }
            case "remove" -> {
                var request = MemberRemoveRequest.newBuilder().setID(id);
                yield toJson(cluster.memberRemove(request.build()).getMembersList());
            }
            case "update" -> {
                var request = MemberUpdateRequest.newBuilder().setID(id).addAllPeerURLs(urls);
                yield toJson(cluster.memberUpdate(request.build()).getMembersList());
            }
            case "promote" -> {
                var request = MemberPromoteRequest.newBuilder().setID(id);
                yield toJson(cluster.memberPromote(request.build()).getMembersList());
            }
            default -> maintain(channel, body);
        };
    }

    private static JsonNode maintain(Channel channel, JsonNode body) {
        var maintenance = MaintenanceGrpc.newBlockingStub(channel);
        if (body.has("targetID")) {
            long target = GatewayJson.unsigned(body.path("targetID"));
            var _ = maintenance.moveLeader(
                    MoveLeaderRequest.newBuilder().setTargetID(target).build());
        } else {
            var _ = maintenance.alarm(AlarmRequest.newBuilder()
                    .setAction(
                            AlarmRequest.AlarmAction.valueOf(body.path("action").asText()))
                    .setMemberID(GatewayJson.unsigned(body.path("memberID")))
                    .setAlarm(AlarmType.valueOf(body.path("alarm").asText()))
                    .build());
        }
        return JsonNodeFactory.instance.objectNode();
    }

    private static ObjectNode toJson(List<Member> members) {
        var json = JsonNodeFactory.instance.objectNode();
        var list = json.putArray("members");
        members.forEach(it -> list.add(toJson(it)));
        return json;
    }

    private static ObjectNode toJson(Member member) {
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("ID", Long.toUnsignedString(member.getID()))
                .put("name", member.getName())
                .put("isLearner", member.getIsLearner());
        member.getPeerURLsList().forEach(json.putArray("peerURLs")::add);
        member.getClientURLsList().forEach(json.putArray("clientURLs")::add);
        return json;
    }
}

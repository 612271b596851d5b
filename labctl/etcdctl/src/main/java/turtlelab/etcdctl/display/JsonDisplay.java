package turtlelab.etcdctl.display;

import com.google.protobuf.Message;
import java.io.PrintStream;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import turtlelab.api.LeaseGrantResponse;
import turtlelab.api.LeaseKeepAliveResponse;
import turtlelab.api.LeaseTimeToLiveResponse;
import turtlelab.api.MemberListResponse;
import turtlelab.api.ResponseHeader;
import turtlelab.api.WatchResponse;
import turtlelab.common.text.GoText;

/** The {@code json} format: one line, as Go marshals its structs. */
public final class JsonDisplay extends MessageDisplay {

    private static final Pattern ID = Pattern.compile("(?<=[{,]\"(?:cluster_id|member_id|ID)\":)\\d+");

    private final PrintStream out;
    private final boolean hasHexIds;

    public JsonDisplay(PrintStream out, boolean hasHexIds) {
        this.out = out;
        this.hasHexIds = hasHexIds;
    }

    @Override
    public String name() {
        return "json";
    }

    @Override
    void write(Message message) {
        out.println(GoProtoJson.of(message));
    }

    /** Tools that read numbers as doubles would round the IDs. */
    @Override
    public void memberList(MemberListResponse response) {
        var json = GoProtoJson.of(response);
        out.println(
                hasHexIds
                        ? ID.matcher(json).replaceAll(it -> "\"%x\"".formatted(Long.parseUnsignedLong(it.group())))
                        : json);
    }

    /** Go's client has its own struct; a watch that ended without a response has no header. */
    @Override
    public void watch(WatchResponse response) {
        var events = response.getEventsList().stream().map(GoProtoJson::of).collect(Collectors.joining(",", "[", "]"));
        out.println("{\"Header\":%s,\"Events\":%s,\"CompactRevision\":%d,\"Canceled\":%s,"
                .concat("\"Created\":%s}")
                .formatted(
                        GoProtoJson.of(response.getHeader()),
                        response.hasHeader() ? events : "null",
                        response.getCompactRevision(),
                        response.getCanceled(),
                        response.getCreated()));
    }

    @Override
    public void leaseGrant(LeaseGrantResponse response) {
        lease(
                response.getHeader(),
                "\"ID\":%d,\"TTL\":%d,\"Error\":%s"
                        .formatted(response.getID(), response.getTTL(), GoText.json(response.getError())));
    }

    @Override
    public void timeToLive(LeaseTimeToLiveResponse response, boolean keys) {
        var attached = response.getKeysList().stream()
                .map(it -> Base64.getEncoder().encodeToString(it.toByteArray()))
                .map(it -> '"' + it + '"')
                .collect(Collectors.joining(",", "[", "]"));
        lease(
                response.getHeader(),
                "\"id\":%d,\"ttl\":%d,\"granted-ttl\":%d,\"keys\":%s"
                        .formatted(
                                response.getID(),
                                response.getTTL(),
                                response.getGrantedTTL(),
                                response.getKeysCount() == 0 ? "null" : attached));
    }

    @Override
    public void keepAlive(LeaseKeepAliveResponse response) {
        lease(response.getHeader(), "\"ID\":%d,\"TTL\":%d".formatted(response.getID(), response.getTTL()));
    }

    @Override
    public void leases(ResponseHeader header, List<Long> ids) {
        lease(header, ids.stream().map("{\"id\":%d}"::formatted).collect(Collectors.joining(",", "\"leases\":[", "]")));
    }

    /** Go's client has structures of its own here, with the header's fields among theirs. */
    private void lease(ResponseHeader header, String rest) {
        var fields = GoProtoJson.of(header);
        out.println(fields.substring(0, fields.length() - 1) + "," + rest + "}");
    }

    @Override
    public void hashes(List<EndpointHash> endpoints) {
        out.println(endpoints.stream()
                .map(it -> "{\"Endpoint\":%s,\"HashKV\":%s}"
                        .formatted(GoText.json(it.endpoint()), GoProtoJson.of(it.response())))
                .collect(Collectors.joining(",", "[", "]")));
    }

    @Override
    public void snapshot(SnapshotStatus status) {
        out.println("{\"hash\":%d,\"revision\":%d,\"totalKey\":%d,\"totalSize\":%d}"
                .formatted(status.hash(), status.revision(), status.keys(), status.bytes()));
    }

    @Override
    public void health(List<EndpointHealth> endpoints) {
        out.println(endpoints.stream().map(JsonDisplay::json).collect(Collectors.joining(",", "[", "]")));
    }

    private static String json(EndpointHealth health) {
        return "{\"endpoint\":%s,\"health\":%s,\"took\":%s%s}"
                .formatted(
                        GoText.json(health.endpoint()),
                        health.isHealthy(),
                        GoText.json(health.took()),
                        health.isHealthy() ? "" : ",\"error\":" + GoText.json(health.error()));
    }

    @Override
    public void status(List<EndpointStatus> endpoints) {
        out.println(endpoints.stream().map(JsonDisplay::json).collect(Collectors.joining(",", "[", "]")));
    }

    private static String json(EndpointStatus status) {
        return "{\"Endpoint\":%s,\"Status\":%s}"
                .formatted(GoText.json(status.endpoint()), GoProtoJson.of(status.status()));
    }
}

package turtlelab.node.differential.random;

import io.grpc.Metadata;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import turtlelab.node.differential.OracleServer;
import turtlelab.node.differential.ScriptGrpcClient;
import turtlelab.node.http.v2.RawHttp;

/** One of the two compared servers. Its responses omit what depends on clocks or Go's map order. */
final class ComparedServer implements AutoCloseable {
    /** Sequences use the leases from 1 to this. */
    static final int LEASES = 3;

    private static final Pattern REVISION = Pattern.compile(" revision: (\\d+)");
    private static final Pattern UNORDERED = Pattern.compile("(?:keys: \"\\w+\" |leases \\{ ID: \\d+ } )+");

    private final OracleServer server;
    private final ScriptGrpcClient grpc;
    private final RawHttp raw;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    ComparedServer(OracleServer server) {
        this.server = server;
        this.grpc = new ScriptGrpcClient(server.address());
        this.raw = new RawHttp(server.address());
    }

    String call(String call, String request) throws Exception {
        var response = masked(grpc.unary(call, request));
        return UNORDERED.matcher(response).replaceAll(ComparedServer::sorted);
    }

    /** Status, index and body of a request for v2 keys. */
    String keys(String method, String target) throws IOException {
        var reply = send(method, "/v2/keys" + target);
        var index = reply.headers().get("x-etcd-index");
        return masked(
                "%d at %s %s".formatted(reply.status(), index, reply.body().strip()));
    }

    V3WatchRecorder watchStream() {
        return new V3WatchRecorder(grpc.open("Watch/Watch", new Metadata()));
    }

    V2WatchRecorder v2Watch(String target) throws IOException, InterruptedException {
        return V2WatchRecorder.open(http, server.url() + "/v2/keys" + target);
    }

    long revision() throws Exception {
        var found = REVISION.matcher(call("KV/Range", "key: \"a\" serializable: true"));
        return Long.parseLong(found.results().findFirst().orElseThrow().group(1));
    }

    long v2Index() throws IOException {
        var index = send("GET", "/v2/keys/none").headers().get("x-etcd-index");
        return Long.parseLong(Objects.requireNonNull(index));
    }

    /** Whether all watchers are synced. */
    boolean hasCaughtUp() throws IOException {
        return send("GET", "/metrics").body().contains("mvcc_slow_watcher_total 0\n");
    }

    static String masked(String response) {
        return response.replaceAll("cluster_id: \\d+ member_id: \\d+| raft_term: \\d+", "")
                .replaceAll("TTL: \\d+ grantedTTL", "TTL: … grantedTTL")
                .replaceAll("\"expiration\":\"[^\"]+\",\"ttl\":\\d+", "\"ttl\":…");
    }

    private RawHttp.Reply send(String method, String target) throws IOException {
        return raw.send(new RawHttp.Request(method, target, List.of(), ""));
    }

    private static String sorted(MatchResult list) {
        return Pattern.compile("(?<=[\"}] )")
                .splitAsStream(list.group())
                .sorted()
                .collect(Collectors.joining());
    }

    @Override
    public void close() throws InterruptedException {
        http.shutdownNow();
        grpc.close();
    }
}

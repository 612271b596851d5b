package turtlelab.node.http.v2.wire;

import io.javalin.http.Context;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import turtlelab.node.replica.Replica;

/** Helpers that write v2 responses with exactly etcd's headers. */
public final class V2Replies {
    /** The cluster ID header of every keys and members response. */
    public static final String CLUSTER_ID = "X-Etcd-Cluster-Id";

    private V2Replies() {}

    public static void json(Context ctx, int status, String body) {
        ctx.status(status).header("Content-Type", "application/json").result(body.getBytes(StandardCharsets.UTF_8));
    }

    /** Rejects a request from a filter and skips the remaining handlers. */
    public static void refuse(Context ctx, Replica replica, int status, String body) {
        ctx.header(CLUSTER_ID, replica.clusterId().hex());
        json(ctx, status, body);
        ctx.skipRemainingHandlers();
    }

    /** Sets the cluster ID, index and term headers of a keys response. */
    public static void indexHeaders(BiConsumer<String, String> header, Replica replica, long index) {
        var status = replica.status();
        header.accept(CLUSTER_ID, replica.clusterId().hex());
        header.accept("X-Etcd-Index", Long.toString(index));
        header.accept("X-Raft-Index", Long.toString(status.commitIndex()));
        header.accept("X-Raft-Term", Long.toString(status.term()));
    }

    /** Responds to an unauthenticated or unauthorized request outside the keys API. */
    public static void unauthorized(Context ctx) {
        message(ctx, 401, "Insufficient credentials");
    }

    /** Sends an error outside the keys API, without a trailing newline. */
    public static void message(Context ctx, int status, String message) {
        json(ctx, status, new GoJson().begin().field("message", message).end().toString());
    }
}

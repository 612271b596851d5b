package turtlelab.node.grpc;

import turtlelab.api.ResponseHeader;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.ApplyResult;

/** A factory for response headers: cluster ID, member ID, revision and term. */
public final class ResponseHeaders {
    private final Replica replica;

    public ResponseHeaders(Replica replica) {
        this.replica = replica;
    }

    public ResponseHeader at(long revision, long term) {
        return ResponseHeader.newBuilder()
                .setClusterId(replica.clusterId().value())
                .setMemberId(replica.self().value())
                .setRevision(revision)
                .setRaftTerm(term)
                .build();
    }

    public ResponseHeader at(long revision) {
        return at(revision, replica.status().term());
    }

    /** The header of a write, with the revision it created regardless of later writes. */
    public ResponseHeader of(Outcome.Applied done) {
        return done.result() instanceof ApplyResult.Kv(var _, var revision) ? at(revision, done.term()) : now();
    }

    /** The present revision of the v3 key space. */
    public ResponseHeader now() {
        return at(replica.state().kv().revision());
    }

    /** The header of Cluster calls, which have no revision in etcd. */
    public ResponseHeader withoutRevision() {
        return at(0);
    }
}

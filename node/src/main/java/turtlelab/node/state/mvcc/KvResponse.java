package turtlelab.node.state.mvcc;

import turtlelab.node.state.Rejection;

/** The result or rejection of a v3 operation. */
public sealed interface KvResponse {
    record Success(KvResult result) implements KvResponse {}

    /** A write whose response got no memory. {@link KvView#responseTo} reads it later. */
    record Deferred(AppliedWrite write) implements KvResponse {}

    record Refused(Rejection rejection) implements KvResponse {}
}

package turtlelab.node.state.mvcc;

import turtlelab.node.state.Rejection;

/** The result or rejection of a v3 operation. */
public sealed interface KvResponse {
    record Success(KvResult result) implements KvResponse {}

    record Refused(Rejection rejection) implements KvResponse {}
}

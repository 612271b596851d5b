package turtlelab.node.state.kv;

import turtlelab.node.state.Rejection;

/**
 * The result or rejection of a v3 operation.
 */
public sealed interface KvAnswer {
    record Answered(KvResult result) implements KvAnswer {}

    record Refused(Rejection rejection) implements KvAnswer {}
}

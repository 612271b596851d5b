package turtlelab.node.lease;

import java.util.List;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.RaftRefusal;

/** The result of a lease request that only the leader can serve. */
public sealed interface LeaseResult {
    /**
     * The lease is alive.
     *
     * @param ttlSeconds the remaining whole seconds; the full TTL after a keepalive
     * @param grantedSeconds the granted TTL
     * @param keys the attached keys, if requested
     */
    record Alive(long ttlSeconds, long grantedSeconds, List<Bytes> keys) implements LeaseResult {
        public Alive {
            keys = List.copyOf(keys);
        }
    }

    /** The lease does not exist or has expired. */
    record NotFound() implements LeaseResult {}

    /** The request could not be sent to a leader. */
    record Failed(RaftRefusal reason) implements LeaseResult {}

    /** The presumed leader did not respond in time. */
    record TimedOut() implements LeaseResult {}
}

package turtlelab.node.lease;

import java.util.List;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.Refusal;

/**
 * The result of a lease request that only the leader can serve.
 */
public sealed interface LeaseAnswer {
    /**
 * The lease is alive.
 * @param ttlSeconds the remaining whole seconds; the full TTL after a keepalive
 * @param grantedSeconds the granted TTL
 * @param keys the attached keys, if requested
 */
    record Running(long ttlSeconds, long grantedSeconds, List<Bytes> keys) implements LeaseAnswer {
        public Running {
            keys = List.copyOf(keys);
        }
    }

    /**
 * The lease does not exist or has expired.
 */
    record Gone() implements LeaseAnswer {}

    /**
 * The request could not be sent to a leader.
 */
    record Failed(Refusal reason) implements LeaseAnswer {}

    /**
 * The presumed leader did not respond in time.
 */
    record TimedOut() implements LeaseAnswer {}
}

package turtlelab.checker.client;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.history.WatchReply;

/** The recorder's client of one member. It prefixes all keys transparently. Thread-safe. */
public interface CheckClient extends AutoCloseable {

    String name();

    /** Sends the request once, with a timeout. */
    OpReply send(OpRequest request);

    /**
     * Sends a keepalive for each lease on one stream, without waiting for responses in between.
     *
     * @param replies receives one reply per lease, in order, as it arrives
     */
    void keepAliveAll(List<Long> leases, Consumer<OpReply> replies) throws InterruptedException;

    /** Delivers watch responses until the time is up, the stream fails or the listener ends it. */
    void watch(WatchSpec spec, WatchListener listener) throws InterruptedException;

    /** A receiver of watch responses. While it blocks, the stream is not read. */
    interface WatchListener {
        /**
         * Takes a response, which has no time yet, and returns whether to continue.
         *
         * @param watch the number of the watch in its stream
         */
        boolean accept(int watch, WatchReply reply) throws InterruptedException;
    }

    /** The version that the member reports; empty if it does not respond. */
    Optional<String> version();

    /** The member's term, if it reports being the leader. */
    OptionalLong leaderTerm();

    /** Empty if the member does not respond or has not reached the revision. */
    Optional<KvHash> hash(long revision);

    /** A hash of all revisions since a compaction. */
    record KvHash(long compacted, long hash) {}

    @Override
    void close();
}

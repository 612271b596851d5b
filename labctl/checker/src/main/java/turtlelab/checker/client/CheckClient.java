package turtlelab.checker.client;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import turtlelab.checker.history.ObservedChange;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;

/** The recorder's client of one member. It prefixes all keys transparently. Thread-safe. */
public interface CheckClient extends AutoCloseable {

    String name();

    /** Sends the request once, with a timeout. */
    OpReply send(OpRequest request);

    /**
     * Delivers watch responses from this revision on, for a few seconds or until the watch fails.
     */
    void watch(long revision, Consumer<List<ObservedChange>> listener);

    /** The member's term, if it reports being the leader. */
    OptionalLong leaderTerm();

    /** Empty if the member does not respond or has not reached the revision. */
    Optional<KvHash> hash(long revision);

    /** A hash of all revisions since a compaction. */
    record KvHash(long compacted, long hash) {}

    @Override
    void close();
}

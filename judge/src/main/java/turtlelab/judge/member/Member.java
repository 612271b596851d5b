package turtlelab.judge.member;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import turtlelab.judge.history.Change;
import turtlelab.judge.history.Reply;
import turtlelab.judge.history.Request;

/**
 * The recorder's client of one member. It prefixes all keys transparently. Thread-safe.
 */
public interface Member extends AutoCloseable {

    String name();

    /**
 * Sends the request once, with a timeout.
 */
    Reply send(Request request);

    /**
 * Delivers watch responses from this revision on, for a few seconds or until the watch fails.
 */
    void watch(long revision, Consumer<List<Change>> told);

    /**
 * The member's term, if it reports being the leader.
 */
    OptionalLong leads();

    /**
 * Empty if the member does not respond or has not reached the revision.
 */
    Optional<Sum> hash(long revision);

    /** A hash of all revisions since a compaction. */
    record Sum(long compacted, long hash) {}

    @Override
    void close();
}

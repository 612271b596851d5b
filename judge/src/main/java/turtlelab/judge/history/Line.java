package turtlelab.judge.history;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;

/**
 * One line of a history. Times are nanoseconds since the start, from a single clock.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
@JsonSubTypes({
    @JsonSubTypes.Type(name = "begin", value = Line.Begin.class),
    @JsonSubTypes.Type(name = "op", value = Line.Operation.class),
    @JsonSubTypes.Type(name = "events", value = Line.Events.class),
    @JsonSubTypes.Type(name = "resumed", value = Line.Resumed.class),
    @JsonSubTypes.Type(name = "leader", value = Line.Leader.class),
    @JsonSubTypes.Type(name = "struck", value = Line.Struck.class),
    @JsonSubTypes.Type(name = "healed", value = Line.Healed.class),
    @JsonSubTypes.Type(name = "hash", value = Line.Hash.class),
    @JsonSubTypes.Type(name = "end", value = Line.End.class)
})
public sealed interface Line {

    /**
 * When the event started or was observed.
 */
    long at();

    /**
 * The first line.
 * @param recovery how soon after healing the cluster must accept writes again
 */
    record Begin(int format, String title, List<String> members, long recovery) implements Line {
        public static final int FORMAT = 1;

        @Override
        public long at() {
            return 0;
        }
    }

    /** A request, sent once. */
    record Operation(int client, String member, long at, long until, Request request, Reply reply)
            implements Line {
        @Override
        public String toString() {
            return "client %d at %s: %s: %s".formatted(client, member, request, reply);
        }
    }

    /** One message of a member's watch. */
    record Events(String member, long at, List<Change> changes) implements Line {
        @Override
        public String toString() {
            return "the watch at %s: %s"
                    .formatted(
                            member,
                            changes.size() <= 3
                                    ? changes
                                    : "revisions %d to %d"
                                            .formatted(
                                                    changes.getFirst().revision(),
                                                    changes.getLast().revision()));
        }
    }

    /**
 * A new watch resumed where the previous one stopped.
 */
    record Resumed(String member, long at, long revision) implements Line {}

    /**
 * A member reports that it is the leader.
 */
    record Leader(String member, long at, long term) implements Line {}

    /**
 * A fault was injected.
 */
    record Struck(int fault, long at, String words) implements Line {}

    /**
 * A fault was healed.
 */
    record Healed(int fault, long at) implements Line {
        @Override
        public String toString() {
            return "fault %d is healed".formatted(fault);
        }
    }

    /**
 * A member's KV hash of the history between two revisions.
 */
    record Hash(String member, long at, long compacted, long revision, long hash) implements Line {
        @Override
        public String toString() {
            return "%s: hash %d at revision %d".formatted(member, hash, revision);
        }
    }

    /**
 * The last line.
 * @param mishap why the fault script was aborted; empty if it was not
 */
    record End(long at, String mishap) implements Line {}
}

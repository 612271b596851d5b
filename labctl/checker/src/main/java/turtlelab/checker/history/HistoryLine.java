package turtlelab.checker.history;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;

/** One line of a history. Times are nanoseconds since the start, from a single clock. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
@JsonSubTypes({
    @JsonSubTypes.Type(name = "begin", value = HistoryLine.Begin.class),
    @JsonSubTypes.Type(name = "op", value = HistoryLine.Operation.class),
    @JsonSubTypes.Type(name = "events", value = HistoryLine.Events.class),
    @JsonSubTypes.Type(name = "resumed", value = HistoryLine.Resumed.class),
    @JsonSubTypes.Type(name = "skipped", value = HistoryLine.Skipped.class),
    @JsonSubTypes.Type(name = "watch", value = HistoryLine.Watch.class),
    @JsonSubTypes.Type(name = "process", value = HistoryLine.ProcessState.class),
    @JsonSubTypes.Type(name = "crash", value = HistoryLine.Crash.class),
    @JsonSubTypes.Type(name = "leader", value = HistoryLine.Leader.class),
    @JsonSubTypes.Type(name = "struck", value = HistoryLine.Injected.class),
    @JsonSubTypes.Type(name = "healed", value = HistoryLine.Healed.class),
    @JsonSubTypes.Type(name = "paused", value = HistoryLine.PauseState.class),
    @JsonSubTypes.Type(name = "voters", value = HistoryLine.Membership.class),
    @JsonSubTypes.Type(name = "step", value = HistoryLine.StepBegun.class),
    @JsonSubTypes.Type(name = "step-end", value = HistoryLine.StepEnded.class),
    @JsonSubTypes.Type(name = "observed", value = HistoryLine.Observation.class),
    @JsonSubTypes.Type(name = "command", value = HistoryLine.CommandBegun.class),
    @JsonSubTypes.Type(name = "command-end", value = HistoryLine.CommandEnded.class),
    @JsonSubTypes.Type(name = "limit", value = HistoryLine.OutageLimit.class),
    @JsonSubTypes.Type(name = "load-end", value = HistoryLine.LoadEnded.class),
    @JsonSubTypes.Type(name = "stalled", value = HistoryLine.Stall.class),
    @JsonSubTypes.Type(name = "hash", value = HistoryLine.Hash.class),
    @JsonSubTypes.Type(name = "end", value = HistoryLine.End.class)
})
public sealed interface HistoryLine {

    /** When the event started or was observed. */
    long at();

    /**
     * The first line.
     *
     * @param recovery how soon after healing the cluster must accept writes again
     * @param external whether the cluster is no lab, so that its faults and exits are unknown
     * @param started the date and time; this and the following are empty in format 1
     * @param command the command line that repeats the run
     */
    record Begin(
            int format,
            String title,
            List<String> members,
            long recovery,
            boolean external,
            String started,
            long seed,
            String command,
            List<String> versions)
            implements HistoryLine {
        public static final int FORMAT = 2;

        /** What the title has before the name of an injected anomaly. */
        public static final String ANOMALY_MARK = "; anomaly injected on the client side: ";

        public Begin {
            external |= format == 1 && title.startsWith("The cluster at "); // it had no such field
        }

        @Override
        public long at() {
            return 0;
        }
    }

    /** A request, sent once. */
    record Operation(int client, String member, long at, long until, OpRequest request, OpReply reply)
            implements HistoryLine {
        @Override
        public String toString() {
            return "client %d at %s: %s: %s".formatted(client, member, request, reply);
        }
    }

    /** One message of a member's watch. */
    record Events(String member, long at, List<ObservedChange> changes) implements HistoryLine {
        @Override
        public String toString() {
            if (changes.size() <= 3) {
                return "the watch at %s: %s".formatted(member, changes);
            }
            long first = changes.getFirst().revision();
            long last = changes.getLast().revision();
            return "the watch at %s: revisions %d to %d".formatted(member, first, last);
        }
    }

    /** A new watch resumed where the previous one stopped. */
    record Resumed(String member, long at, long revision) implements HistoryLine {}

    /** A member's watch from a revision was canceled by a compaction, and continues there. */
    record Skipped(String member, long at, long revision, long compacted) implements HistoryLine {
        @Override
        public String toString() {
            return "the watch at %s from revision %d: compacted at %d".formatted(member, revision, compacted);
        }
    }

    /**
     * A short watch from a chosen revision, with all its responses.
     *
     * @param key a key, or a prefix if it is empty or ends in a slash
     */
    record Watch(String member, long at, long until, String key, long revision, List<WatchReply> replies)
            implements HistoryLine {

        public boolean covers(String other) {
            boolean isPrefix = key.isEmpty() || key.endsWith("/");
            return isPrefix ? other.startsWith(key) : other.equals(key);
        }

        @Override
        public String toString() {
            return "a client at %s: watch %s from revision %d: %s"
                    .formatted(member, key.isEmpty() ? "all keys" : key, revision, WatchReply.summary(replies));
        }
    }

    /** A node's process has ended or started, for any reason. */
    record ProcessState(String member, long at, boolean running) implements HistoryLine {}

    /**
     * A node panicked, or exited although nothing had stopped it.
     *
     * @param log the lines of its log that show it
     */
    record Crash(String member, long at, List<String> log) implements HistoryLine {
        @Override
        public String toString() {
            return "the log of %s: %s".formatted(member, String.join(" | ", log));
        }
    }

    /** A member reports that it is the leader. */
    record Leader(String member, long at, long term) implements HistoryLine {}

    /** A fault was injected. */
    record Injected(int fault, long at, String words) implements HistoryLine {}

    /** A fault was healed. */
    record Healed(int fault, long at) implements HistoryLine {
        @Override
        public String toString() {
            return "fault %d is healed".formatted(fault);
        }
    }

    /** A node's process was suspended, or runs on. */
    record PauseState(String member, long at, boolean paused) implements HistoryLine {}

    /**
     * The cluster's voters, at first and whenever they change.
     *
     * @param absent those that get no requests from the recorder, and do not run
     */
    record Membership(long at, List<String> voters, List<String> absent) implements HistoryLine {}

    /** labctl began an operation on the lab, such as {@code stop turtle1}. */
    record StepBegun(int step, long at, String words) implements HistoryLine {}

    /** That operation has ended, with or without success. */
    record StepEnded(int step, long at) implements HistoryLine {}

    /** Something other than labctl changed a process or the membership, at some time in this interval. */
    record Observation(long at, long until, String words) implements HistoryLine {}

    /** The user's command was started. */
    record CommandBegun(long at, String command) implements HistoryLine {}

    /**
     * That command has ended.
     *
     * @param failure a phrase, such as {@code exited with 3}; empty if it has succeeded
     */
    record CommandEnded(long at, String failure) implements HistoryLine {}

    /** The longest outage that the user accepts. */
    record OutageLimit(long at, long limit) implements HistoryLine {}

    /** The clients begin no more rounds of requests. */
    record LoadEnded(long at) implements HistoryLine {}

    /** The recorder did not run in this interval, and probably nothing else on its host did. */
    record Stall(long at, long until) implements HistoryLine {}

    /** A member's KV hash of the history between two revisions. */
    record Hash(String member, long at, long compacted, long revision, long hash) implements HistoryLine {
        @Override
        public String toString() {
            return "%s: hash %d at revision %d".formatted(member, hash, revision);
        }
    }

    /**
     * The last line.
     *
     * @param mishap why the run did not go as planned; empty if it did
     */
    record End(long at, String mishap) implements HistoryLine {}
}

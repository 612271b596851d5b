package turtlelab.node.consensus.raft.log;

import java.util.Optional;
import turtlelab.common.text.LogPhrases;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftMessage;

/** A check for messages that no leader can send unless some member has lost synced data. */
public final class LeaderConflict {
    private LeaderConflict() {}

    /**
     * Describes how a leader's message of the current term contradicts this node, if it does.
     *
     * @param leader the leader that this node knows, or none
     */
    public static Optional<String> find(RaftMessage message, MemberId leader, LogWindow log, long commit) {
        if (!leader.isNone() && !leader.equals(message.from())) {
            return Optional.of("two leaders in term %d: %s and %s".formatted(message.term(), leader, message.from()));
        }
        if (message instanceof RaftMessage.AppendEntries append && contradicts(append, log, commit)) {
            return Optional.of(LogPhrases.lostCommit(message.from().hex(), message.term()));
        }
        return Optional.empty();
    }

    /** By the log matching property, comparing the last committed index in the append suffices. */
    private static boolean contradicts(RaftMessage.AppendEntries append, LogWindow log, long commit) {
        long index = Math.min(commit, append.lastIndex());
        long offset = index - append.previous().index();
        if (offset < 0 || log.term(index) < 0) {
            return false;
        }
        long term = offset == 0
                ? append.previous().term()
                : append.entries().get((int) offset - 1).term();
        return term != log.term(index);
    }
}

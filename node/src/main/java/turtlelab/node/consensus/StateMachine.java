package turtlelab.node.consensus;

import java.io.IOException;
import java.util.Optional;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;

/**
 * The state machine that the log drives. Every method but {@link #roleChanged} and {@link #isQuick}
 * is called by one thread at a time, in log order: the apply thread, or the engine's in its place.
 * State may lag behind the log after a crash (the log is replayed), but is never ahead of what
 * {@link #recovered} returns.
 */
public interface StateMachine {
    /**
     * The applied position found on disk at startup; entries up to there are never applied again.
     */
    AppliedState recovered();

    /** Applies a {@link EntryKind#COMMAND} or {@link EntryKind#EMPTY} entry. */
    void apply(RaftEntry entry);

    /**
     * Whether applying an entry, with the end of its batch, is sure to take microseconds whatever
     * the state holds. Such entries may be applied by the engine's thread, between two messages.
     * Engine thread, while nothing is applied.
     */
    boolean isQuick(RaftEntry entry);

    /**
     * Applies a membership change entry, which either takes effect now or was refused.
     *
     * @param membership in effect after this entry
     */
    void changeMembership(RaftEntry entry, AppliedChange change, Membership membership);

    /** Signals that a committed batch is applied: responses may be sent, and views may advance. */
    void endOfBatch();

    /**
     * The index up to which state is durable; the log may be truncated up to it. Called after
     * {@link #endOfBatch}; the state machine decides when to make state durable.
     */
    long durableIndex();

    /**
     * Captures a snapshot of the applied state. This is quick; the slow read runs on another
     * thread.
     */
    RaftSnapshotReader capture() throws IOException;

    /** Prepares to receive a leader's snapshot. Called, like the writer, on the snapshot thread. */
    RaftSnapshotWriter receive(RaftSnapshotMeta metadata) throws IOException;

    /**
     * A new role, term or leader; starts and stops leader-only tasks. Engine thread; must not
     * block.
     */
    void roleChanged(RoleChange change);

    /**
     * Signals that the engine has stopped and makes no more calls.
     *
     * @param clean false if an entry may be half applied, because its thread failed or did not
     *     finish in time; the state must then not be written, as if the process had been killed,
     *     and is recovered from the log
     */
    default void stopped(boolean clean) {}

    /** The position of the last applied entry, and the membership as of it. */
    record AppliedState(LogPosition position, Membership membership) {
        public static final AppliedState NOTHING = new AppliedState(LogPosition.ORIGIN, Membership.EMPTY);

        /** The index of the last applied entry. */
        public long index() {
            return position.index();
        }
    }

    /** A membership change with its proposer's context and, if it was refused, the reason. */
    record AppliedChange(MembershipChange change, Bytes context, Optional<ChangeRefusal> refusal) {}

    /** A node's new role, term and leader. */
    record RoleChange(RaftRole role, long term, MemberId leader) {}
}

package turtlelab.node.lab;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.function.Supplier;
import turtlelab.join.base.Clock;
import turtlelab.join.motion.Stroke;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.Role;
import turtlelab.node.consensus.Status;

/** Where a node stands in its work. That it commits more of the same is no news to its lab. */
record Routine(Role role, long term, MemberId leader, Membership members, long commit) {
    private static final Duration STEP = Duration.ofMillis(140);

    static Routine of(Status status) {
        return new Routine(
                status.role(),
                status.term(),
                status.leader(),
                status.membership(),
                status.commitIndex());
    }

    /**
     * Returns when the node's role or members change or its commits stop, and else at a {@link
     * Stroke}.
     */
    static void await(Supplier<Routine> node, Clock time) throws InterruptedIOException {
        var before = node.get();
        var begin = time.nanos();
        var length = Stroke.after(STEP, time);
        for (var steps = length.dividedBy(STEP); steps > 0; steps--) {
            try { // equal parts, since a short one would see no commit
                time.pause(length.minus(time.since(begin)).dividedBy(steps));
            } catch (InterruptedException _) {
                throw new InterruptedIOException("interrupted");
            }
            var now = node.get();
            if (!now.goesOnFrom(before)) {
                return;
            }
            before = now;
        }
    }

    private boolean goesOnFrom(Routine before) {
        return role == before.role
                && term == before.term
                && leader.equals(before.leader)
                && members.equals(before.members)
                && commit > before.commit;
    }
}

package turtlelab.checker.result;

import java.util.List;
import java.util.Optional;
import turtlelab.common.quorum.Voters;

/**
 * What the faults and steps of a run have cost its clients. Times are those of the history. Each figure has the names
 * of the faults and steps at which it arose; there are none if nothing that the lab can observe happened then.
 *
 * @param command the user's command, if the run had one
 * @param loss present if the run had unique keys
 * @param outage the longest time without an acknowledged write, if there was one
 * @param outageLimit 0 for none
 * @param tolerance the lowest of the run; empty if the voters are unknown
 */
public record RunImpact(
        Optional<Command> command,
        Optional<Loss> loss,
        Optional<Outage> outage,
        long outageLimit,
        Optional<Tolerance> tolerance) {

    /**
     * The user's command.
     *
     * @param failure a phrase; empty if it has succeeded
     */
    public record Command(String text, long from, long to, String failure) {}

    /**
     * The acknowledged puts of unique keys.
     *
     * @param lost how many of them a member lacks at the end
     * @param unread how many of them no member could be asked for
     */
    public record Loss(long acknowledged, long lost, long unread, List<String> causes) {}

    /**
     * A time without an acknowledged write.
     *
     * @param length without the stalls of the host
     */
    public record Outage(long from, long length, List<String> causes) {}

    /** The first time at which this few voters were working. */
    public record Tolerance(int working, int voters, long from, long to, List<String> causes) {
        /** How many more voters could have failed; negative without a quorum. */
        public int failures() {
            return working - Voters.quorum(voters);
        }
    }

    public boolean exceedsOutageLimit() {
        return outageLimit > 0 && outage.filter(it -> it.length() > outageLimit).isPresent();
    }

    /** How the user's command has failed. */
    public Optional<String> commandFailure() {
        return command.map(Command::failure).filter(it -> !it.isEmpty());
    }
}

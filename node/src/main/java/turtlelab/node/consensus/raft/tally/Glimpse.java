package turtlelab.node.consensus.raft.tally;

import java.util.List;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Entry;
import turtlelab.node.consensus.Status;

/**
 * What an engine shows to somebody who watches it work; never for decisions.
 *
 * @param vote {@link MemberId#NONE} when it has not voted in this term
 * @param tail the last entries of the log
 */
public record Glimpse(Status status, MemberId vote, Timer timer, List<Entry> tail) {

    /**
     * What a node waits for, in ticks: a leader for its next heartbeat, any other for a leader.
     *
     * @param election the shortest election timeout
     */
    public record Timer(int left, int length, int election) {}
}

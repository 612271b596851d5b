package turtlelab.node.consensus.raft;

import java.util.ArrayList;
import java.util.List;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.raft.tracker.RejectedMessage.Reason;

/**
 * A follower's pending reads. The follower asks the leader for a read index, and serves the reads itself once it has
 * applied that index (thesis 6.4). Reads that arrive meanwhile share the next request.
 */
final class ForwardedReads {
    private final RaftState state;
    private final List<Long> waiting = new ArrayList<>();
    private final List<Long> inFlight = new ArrayList<>();
    private long request;
    private int ticksWaited;

    ForwardedReads(RaftState state) {
        this.state = state;
    }

    void add(long id) {
        if (state.leader().isNone()) {
            state.out.refused(id, RaftRefusal.NO_LEADER);
        } else if (waiting.size() >= state.config.limits().waitingReads()) {
            state.out.refused(id, RaftRefusal.OVERLOADED);
        } else {
            waiting.add(id);
        }
    }

    boolean hasInFlight() {
        return !inFlight.isEmpty();
    }

    /** A request may be lost: it is repeated after a heartbeat interval. */
    void tick() {
        if (!inFlight.isEmpty() && ++ticksWaited >= state.config.heartbeatTicks()) {
            send();
        }
    }

    void flush() {
        if (inFlight.isEmpty() && !waiting.isEmpty()) {
            inFlight.addAll(waiting);
            waiting.clear();
            request = state.nextRequest();
            send();
        }
    }

    void onResponse(RaftMessage.ReadIndexResponse response) {
        if (response.id() == request) {
            inFlight.forEach(id -> state.out.readIndex(id, response.index()));
            inFlight.clear();
        } else {
            state.rejections.add(response, Reason.OUTDATED_READ);
        }
    }

    /** Called when the leader changes or is lost. */
    void leaderChanged() {
        if (state.leader().isNone()) {
            inFlight.addAll(waiting);
            inFlight.forEach(id -> state.out.refused(id, RaftRefusal.NO_LEADER));
            inFlight.clear();
            waiting.clear();
        } else if (!inFlight.isEmpty()) {
            send();
        }
    }

    private void send() {
        ticksWaited = 0;
        state.out.send(new RaftMessage.ReadIndexRequest(state.self(), state.leader(), state.term(), request));
    }
}

package turtlelab.node.consensus.raft;

import java.util.ArrayList;
import java.util.List;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.consensus.raft.tracker.RaftDebugView;

/** A builder of the {@link RaftDebugView} of a node in its current role. It changes nothing. */
record DebugViewBuilder(RaftState state, RoleHandler role) {
    RaftDebugView build(RaftStatus status, int entries) {
        long last = state.log.lastIndex();
        long first = Math.max(state.log.start().index(), last - entries) + 1;
        var tail = state.log.slice(first, last, Long.MAX_VALUE);
        boolean syncing = state.unstable.persisted() < last || !state.voteIsOnDisk();
        return new RaftDebugView(
                status,
                state.vote(),
                timer(),
                tail,
                peers(),
                syncing,
                role instanceof Leader leader && leader.isConfirmingRead(),
                state.rejections.latest());
    }

    private List<RaftDebugView.PeerIndexes> peers() {
        var peers = new ArrayList<RaftDebugView.PeerIndexes>();
        if (role instanceof Leader leader) {
            leader.peers().forEach((id, it) -> peers.add(new RaftDebugView.PeerIndexes(id, it.next(), it.match())));
        }
        return peers;
    }

    private RaftDebugView.Timer timer() {
        int election = state.config.electionTicks();
        int timeout = state.timer.timeout();
        return role instanceof Leader leader
                ? new RaftDebugView.Timer(leader.ticksUntilDue(), state.config.heartbeatTicks(), election)
                : new RaftDebugView.Timer(timeout - state.timer.elapsed(), timeout, election);
    }
}

package turtlelab.node.labcontrol;

import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.runtime.MessageSink;
import turtlelab.node.consensus.runtime.RaftConsensus;

/** A filter that hides broken connections from a follower, which then learns of a crash only by its timeout. */
record BrokenConnectionFilter(RaftConsensus engine) implements MessageSink {

    @Override
    public void received(RaftMessage message) {
        engine.received(message);
    }

    /** A leader still needs to know, as in etcd, so that it sends lost entries again. */
    @Override
    public void unreachable(MemberId member) {
        if (engine.status().role() == RaftRole.LEADER) {
            engine.unreachable(member);
        }
    }
}

package turtlelab.node.transport.stats;

import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.engine.RaftTransport;

/** A transport that records each outgoing message before it sends it. */
public record CountedTransport(RaftTransport delegate, AppendTraffic traffic) implements RaftTransport {
    @Override
    public void send(MemberId to, RaftMessage message) {
        traffic.sending(message);
        delegate.send(to, message);
    }

    @Override
    public void membershipChanged(Membership membership) {
        delegate.membershipChanged(membership);
    }
}

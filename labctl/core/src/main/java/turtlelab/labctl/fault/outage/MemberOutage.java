package turtlelab.labctl.fault.outage;

import java.time.Duration;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.action.FaultActions;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultSpec;

/** The outage in which the member that serves a client loses its peers, while the client still reaches it. */
final class MemberOutage extends ClientOutage {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final NodeSpec member;

    MemberOutage(OutageContext context, String node) {
        super(context);
        if (context.lab().spec().nodes().size() < 3) {
            throw context.notMet("the other members would have no quorum", "use a lab of at least 3 nodes");
        }
        member = context.lab().spec().node(node);
    }

    @Override
    public FaultSpec linkFault() {
        return FaultSpec.parse("isolate " + member.name());
    }

    @Override
    public Fault label(Fault fault) {
        return fault.asOutageOf(context.client(), member.name());
    }

    @Override
    public void complete() throws InterruptedException {
        var lab = context.lab();
        if (!Deadline.in(FaultActions.startTimeout(lab), lab.time()).await(POLL_INTERVAL, this::hasLostItsLeader)) {
            throw context.notMet(member.name() + " does not report the loss of its leader", "see `labctl status`");
        }
        context.cluster().avoid(member);
        var _ = context.cluster().revision(); // waits until the others have a leader
        context.changeKeys();
    }

    private boolean hasLostItsLeader() {
        return context.lab()
                .client(member)
                .status()
                .toOptional()
                .filter(it -> !it.knowsALeader())
                .isPresent();
    }
}

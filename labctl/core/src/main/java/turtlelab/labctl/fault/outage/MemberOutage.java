package turtlelab.labctl.fault.outage;

import java.util.List;
import java.util.Optional;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** The outage in which the member that serves a client loses its peers, while the client still reaches it. */
final class MemberOutage implements ClientOutage {
    @Override
    public boolean needsTraffic() {
        return true;
    }

    @Override
    public List<Kind> signs() {
        return List.of(Kind.CONNECTION);
    }

    @Override
    public Optional<String> findLack(ClientState client) {
        return ClientOutage.lackIf(
                client.watches().isEmpty() && client.lastNode().isEmpty(), "no member has answered a request of it");
    }

    @Override
    public Fault inject(OutageContext context) throws InterruptedException {
        if (context.target().size() < 3) {
            throw context.notMet("the other members would have no quorum", "use a lab of at least 3 nodes");
        }
        context.awaitUseOfChangingKeys();
        return KeyChanger.runWithDeletion(context, keys -> isolate(keys, context));
    }

    private static Fault isolate(KeyChanger keys, OutageContext context) throws InterruptedException {
        var target = context.target();
        var member = context.aim().pickMember(target.readClient());
        return context.runUnder(
                FaultSpec.parse("isolate " + member), it -> it.asOutageOf(context.client(), member), () -> {
                    if (!target.awaitIsolation(member)) {
                        throw context.notMet(member + " does not report the loss of its leader", "see `labctl status`");
                    }
                    var _ = target.revision(); // waits until the others have a leader
                    keys.change();
                });
    }
}

package turtlelab.labctl.fault.outage;

import java.util.List;
import java.util.Optional;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** The outage in which a client's open connections carry nothing, as after a firewall has forgotten them. */
final class SilenceOutage implements ClientOutage {
    @Override
    public boolean needsTraffic() {
        return false;
    }

    @Override
    public List<Kind> signs() {
        return List.of(Kind.CONNECTION);
    }

    @Override
    public Optional<String> findLack(ClientState client) {
        return ClientOutage.lackIf(client.connections() == 0, "it has no open connection");
    }

    @Override
    public Fault inject(OutageContext context) throws InterruptedException {
        context.awaitUseOfChangingKeys();
        return KeyChanger.runWithDeletion(
                context,
                keys -> context.runUnderFault(() -> {
                    if (context.target().readClient().silentConnections() == 0) {
                        throw context.notMet(
                                "it closed its connections before they went silent", "leave this outage out");
                    }
                    keys.change();
                }));
    }
}

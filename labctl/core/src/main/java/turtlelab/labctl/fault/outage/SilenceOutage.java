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
        return KeyChanger.runWithDeletion(context, keys -> {
            var before = context.target().readClient();
            return context.runUnderFault(() -> {
                if (!hasMetSilence(before, context.target().readClient())) {
                    throw context.notMet("it closed its connections before they went silent", "leave this outage out");
                }
                keys.change();
            });
        });
    }

    /** A client whose own timeout is about to expire closes a silent connection before labctl can see it open. */
    private static boolean hasMetSilence(ClientState before, ClientState now) {
        return now.silentConnections() > 0
                || now.count(Kind.CONNECTION_SILENCED) > before.count(Kind.CONNECTION_SILENCED);
    }
}

package turtlelab.labctl.fault.outage;

import java.util.List;
import java.util.Optional;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * The outage in which a client is cut off until a key that it watches has changed. The fault daemon resets the client's
 * connections when the cut ends.
 */
final class BreakOutage implements ClientOutage {
    @Override
    public boolean needsTraffic() {
        return false;
    }

    @Override
    public List<Kind> signs() {
        return List.of(Kind.WATCH_CREATED);
    }

    @Override
    public Optional<String> findLack(ClientState client) {
        return ClientOutage.lackIf(client.watches().isEmpty(), "it has no watch");
    }

    @Override
    public Fault inject(OutageContext context) throws InterruptedException {
        context.awaitWatchOnChangingKeys();
        var watched = WatchedKeys.of(context);
        return KeyChanger.runWithDeletion(
                context,
                keys -> context.runUnderFault(() -> {
                    watched.change(keys);
                    context.target().awaitApplied();
                }));
    }
}

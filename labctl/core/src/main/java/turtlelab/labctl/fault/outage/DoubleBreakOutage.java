package turtlelab.labctl.fault.outage;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.common.client.AllKeysWatch;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * The outage in which a client's watches break, and break again between the confirmation of the new ones and their
 * first events. A client that takes the revision of that confirmation as its position loses those events.
 *
 * <p>While the fault is active, the relay withholds all watch events. Its end resets the connections.
 */
final class DoubleBreakOutage implements ClientOutage {
    /** Lets the client act on the confirmation before the reset arrives. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(1);

    @Override
    public boolean needsTraffic() {
        return true;
    }

    @Override
    public List<Kind> signs() {
        return List.of(Kind.WATCH_CREATED);
    }

    @Override
    public Optional<String> findLack(ClientState client) {
        return ClientOutage.lackIf(client.watches().stream().allMatch(ClientState.Watch::onV2), "it has no v3 watch");
    }

    @Override
    public Fault inject(OutageContext context) throws InterruptedException {
        context.awaitWatchOnChangingKeys();
        var watched = WatchedKeys.of(context);
        return KeyChanger.runWithDeletion(
                context, keys -> context.runUnderFault(() -> awaitNewWatch(watched.changeV3(keys), context)));
    }

    private static void awaitNewWatch(AllKeysWatch.Change missed, OutageContext context) throws InterruptedException {
        var target = context.target();
        target.awaitApplied();
        var before = target.readClient();
        target.resetConnections();
        context.await(now -> {
            boolean isBack = now.count(Kind.WATCH_CREATED) > before.count(Kind.WATCH_CREATED)
                    && now.watches().stream().anyMatch(it -> it.keys().contains(missed.key()));
            return ClientOutage.lackIf(!isBack, "it has not opened its watch again after the first break");
        });
        target.time().pause(SETTLING_TIME);
    }
}

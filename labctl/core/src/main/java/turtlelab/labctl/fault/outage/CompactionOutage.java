package turtlelab.labctl.fault.outage;

import java.util.List;
import java.util.Optional;
import turtlelab.common.client.AllKeysWatch;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** The outage in which a client's watches break, and the changes that it has missed are compacted. */
final class CompactionOutage implements ClientOutage {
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
        return ClientOutage.lackIf(client.watches().stream().allMatch(ClientState.Watch::onV2), "it has no v3 watch");
    }

    @Override
    public Fault inject(OutageContext context) throws InterruptedException {
        context.awaitWatchOnChangingKeys();
        var watched = WatchedKeys.of(context);
        return KeyChanger.runWithDeletion(
                context, keys -> context.runUnderFault(() -> compactAfter(watched.changeV3(keys), context)));
    }

    /** A compaction keeps its own revision, so it needs one more after the change that it is to drop. */
    private static void compactAfter(AllKeysWatch.Change missed, OutageContext context) throws InterruptedException {
        var target = context.target();
        if (!context.awaitWithin(context.options().timeout(), () -> target.revision() > missed.revision())) {
            throw context.notMet(
                    "it has missed only the latest revision, which a compaction keeps", "change more keys");
        }
        target.compact(target.revision());
        target.awaitApplied();
    }
}

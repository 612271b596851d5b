package turtlelab.labctl.fault.outage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import turtlelab.common.base.Deadline;
import turtlelab.labctl.fault.traffic.TrafficEvent;

/** The outage in which a client stays cut off until its leases have expired. */
final class LeaseOutage extends ClientOutage {
    private static final Duration MAX_TTL = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** Lets another client take over a lock before this one can learn that it has lost it. */
    private static final Duration TAKEOVER_TIME = Duration.ofSeconds(2);

    LeaseOutage(OutageContext context) {
        super(context);
    }

    @Override
    public void complete() throws InterruptedException {
        var leases = findLiveLeases();
        context.changeKeys();
        var time = context.lab().time();
        long longest = leases.stream().mapToLong(TrafficEvent.Lease::ttl).max().orElseThrow();
        // A new leader begins every TTL again.
        var limit = Duration.ofSeconds(2 * longest).plus(context.options().timeout());
        var deadline = Deadline.in(limit, time);
        for (var lease : leases) {
            while (isAlive(lease)) {
                if (deadline.isOver()) {
                    throw context.notMet(
                            "%s has a TTL of %d s, and is still alive after %d s"
                                    .formatted(TrafficEvent.Lease.describe(lease.id()), lease.ttl(), limit.toSeconds()),
                            "see whether something renews it without the client's endpoints");
                }
                time.pause(POLL_INTERVAL);
            }
        }
        time.pause(TAKEOVER_TIME);
    }

    private List<TrafficEvent.Lease> findLiveLeases() throws InterruptedException {
        var live = new ArrayList<TrafficEvent.Lease>();
        for (var lease : context.probe().read().leases().reversed()) {
            if (!isAlive(lease)) {
                continue;
            }
            if (lease.ttl() > MAX_TTL.toSeconds()) {
                throw context.notMet(
                        "%s has a TTL of %d s".formatted(TrafficEvent.Lease.describe(lease.id()), lease.ttl()),
                        "use at most %d s in this test".formatted(MAX_TTL.toSeconds()));
            }
            live.add(lease);
        }
        if (live.isEmpty()) {
            throw context.notMet("all its leases have ended already", "wait until it has a new one");
        }
        return live;
    }

    private boolean isAlive(TrafficEvent.Lease lease) throws InterruptedException {
        return context.cluster().call(it -> it.keys().timeToLive(lease.id())) >= 0;
    }
}

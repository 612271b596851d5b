package turtlelab.labctl.fault.outage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** The outage in which a client stays cut off until its leases have expired, except for very long ones. */
final class LeaseOutage implements ClientOutage {
    private static final Duration MAX_TTL = Duration.ofMinutes(10);

    /** Lets another client take over a lock before this one can learn that it has lost it. */
    private static final Duration TAKEOVER_TIME = Duration.ofSeconds(2);

    @Override
    public boolean needsTraffic() {
        return true;
    }

    @Override
    public List<Kind> signs() {
        return List.of(Kind.LEASE_GRANTED, Kind.LEASE_RENEWED);
    }

    @Override
    public Optional<String> findLack(ClientState client) {
        return ClientOutage.lackIf(client.leases().isEmpty(), "it has no lease");
    }

    @Override
    public Fault inject(OutageContext context) throws InterruptedException {
        return context.runUnderFault(() -> {
            var leases = pickLeases(context);
            new KeyChanger(context).change();
            for (var lease : leases) {
                awaitExpiry(lease, context);
            }
            context.target().time().pause(TAKEOVER_TIME);
        });
    }

    private static List<TrafficEvent.Lease> pickLeases(OutageContext context) throws InterruptedException {
        var picked = new ArrayList<TrafficEvent.Lease>();
        var tooLong = new ArrayList<TrafficEvent.Lease>();
        for (var lease : context.target().readClient().leases().reversed()) {
            if (context.target().isAlive(lease.id())) {
                (lease.ttl() > MAX_TTL.toSeconds() ? tooLong : picked).add(lease);
            }
        }
        if (picked.isEmpty()) {
            throw tooLong.isEmpty()
                    ? context.notMet("all its leases have ended already", "wait until it has a new one")
                    : context.notMet(
                            describe(tooLong.getFirst()),
                            "use at most %d s in this test".formatted(MAX_TTL.toSeconds()));
        }
        tooLong.forEach(it -> context.faults().note(describe(it) + ", so the outage does not wait for its expiry"));
        return picked;
    }

    /** A new leader begins every TTL again. */
    private static void awaitExpiry(TrafficEvent.Lease lease, OutageContext context) throws InterruptedException {
        var limit = Duration.ofSeconds(2 * lease.ttl()).plus(context.options().timeout());
        if (!context.awaitWithin(limit, () -> !context.target().isAlive(lease.id()))) {
            throw context.notMet(
                    "%s, and is still alive after %d s".formatted(describe(lease), limit.toSeconds()),
                    "see whether something renews it without the client's endpoints");
        }
    }

    private static String describe(TrafficEvent.Lease lease) {
        return "%s has a TTL of %d s".formatted(TrafficEvent.Lease.describe(lease.id()), lease.ttl());
    }
}

package turtlelab.node.member;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.text.GoDuration;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.concurrent.BackgroundTask;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.MemberTable.MemberInfo;

/**
 * A task that compares this member's wall clock with those of its connected peers, and warns as etcd does. Raft and
 * leases do not depend on that clock, but v2 TTLs, tokens and certificates do. Runs on thread {@code clock-prober}.
 */
public final class ClockDriftProber {
    private static final Logger LOG = LoggerFactory.getLogger(ClockDriftProber.class);
    private static final Duration MAX_DRIFT = Duration.ofSeconds(1);
    private static final Duration FIRST_DELAY = Duration.ofSeconds(5);
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    /** A reader of other members' wall clocks. */
    public interface PeerClocks {
        /** Blocks for a bounded time, and returns nothing if the member does not respond. */
        Optional<Instant> readClock(MemberInfo member);
    }

    private ClockDriftProber() {}

    public static BackgroundTask start(
            Replica replica, PeerConnectivity connectivity, PeerClocks clocks, TimeSource time) {
        return BackgroundTask.start("clock-prober", task -> {
            for (var delay = FIRST_DELAY; task.pause(delay); delay = INTERVAL) {
                for (var member : replica.state().members().list()) {
                    if (!member.id().equals(replica.self())
                            && connectivity.activeFor(member.id()).isPresent()) {
                        probe(member.id(), () -> clocks.readClock(member), time);
                    }
                }
            }
        });
    }

    static void probe(MemberId peer, Supplier<Optional<Instant>> peerClock, TimeSource time) {
        var sent = time.now();
        var peerTime = peerClock.get();
        if (peerTime.isEmpty()) {
            return;
        }
        var roundTrip = Duration.between(sent, time.now());
        var halfway = roundTrip.dividedBy(2);
        var drift = Duration.between(sent.plus(halfway), peerTime.get()).abs();
        // The peer may have read its clock at any moment of the round trip, so a slow response is no drift.
        if (drift.compareTo(MAX_DRIFT.plus(halfway.abs())) > 0) {
            LOG.warn(
                    "prober found high clock drift: remote-peer-id={} clock-drift={} rtt={}",
                    peer,
                    GoDuration.text(drift),
                    GoDuration.text(roundTrip));
        }
    }
}

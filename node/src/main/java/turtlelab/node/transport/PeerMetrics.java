package turtlelab.node.transport;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import turtlelab.node.base.MemberId;

/** Metrics of the peer transport, under etcd's names. Thread-safe. */
public final class PeerMetrics {
    private static final double NANOS = 1e9;

    /** From 0.1 ms, each twice the one before, as in etcd. */
    private static final double FIRST_BOUND = 0.0001;

    private static final int BOUNDS = 16;

    private final String self;
    private final Histogram roundTrips;
    private final Gauge active;
    private final Counter disconnects;

    /** Registers the metrics of this member. */
    public PeerMetrics(MemberId self, PrometheusRegistry registry) {
        this.self = self.hex();
        this.active = Gauge.builder()
                .name("etcd_network_active_peers")
                .help("The current number of active peer connections.")
                .labelNames("Local", "Remote")
                .register(registry);
        this.disconnects = Counter.builder()
                .name("etcd_network_disconnected_peers_total")
                .help("The total number of disconnected peers.")
                .labelNames("Local", "Remote")
                .register(registry);
        this.roundTrips = Histogram.builder()
                .name("etcd_network_peer_round_trip_time_seconds")
                .help("Round-trip times of pings to other members.")
                .labelNames("To")
                .classicOnly()
                .classicExponentialUpperBounds(FIRST_BOUND, 2, BOUNDS)
                .register(registry);
    }

    /** Registers the counters of a transport's traffic. */
    public static void registerTraffic(PeerTransport transport, PrometheusRegistry registry) {
        record Series(String name, String help, String label, Function<PeerTraffic, LongAdder> count) {}
        for (var it : List.of(
                new Series("sent_bytes", "Bytes sent to a peer.", "To", PeerTraffic::sentBytes),
                new Series("received_bytes", "Bytes received from a peer.", "From", PeerTraffic::receivedBytes),
                new Series(
                        "sent_failures",
                        "Messages for a disconnected peer, or for a full queue.",
                        "To",
                        PeerTraffic::sendFailures))) {
            CounterWithCallback.builder()
                    .name("etcd_network_peer_" + it.name + "_total")
                    .help(it.help)
                    .labelNames(it.label)
                    .callback(page -> transport.forEachTraffic(
                            (peer, traffic) -> page.call(it.count.apply(traffic).doubleValue(), peer.hex())))
                    .register(registry);
        }
    }

    /** A member has answered a ping. */
    public void pongReceived(MemberId peer, Duration roundTrip) {
        roundTrips.labelValues(peer.hex()).observe(roundTrip.toNanos() / NANOS);
        active.labelValues(self, peer.hex()).set(1);
    }

    /** The connection to a member is gone. */
    public void lost(MemberId peer) {
        active.labelValues(self, peer.hex()).set(0);
        disconnects.labelValues(self, peer.hex()).inc();
    }
}

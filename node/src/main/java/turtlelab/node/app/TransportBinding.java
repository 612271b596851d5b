package turtlelab.node.app;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.runtime.MessageSink;
import turtlelab.node.transport.PeerListener;
import turtlelab.node.transport.PeerMetrics;
import turtlelab.node.transport.stats.AppendTraffic;

/**
 * A late binding between the peer transport and the Raft engine, which depend on each other.
 * Messages that arrive before the engine exists are dropped, which Raft tolerates.
 */
final class TransportBinding implements PeerListener {
    private final FatalHandler fatalHandler;
    private final PeerMetrics metrics;
    private final AppendTraffic traffic;
    private volatile @Nullable MessageSink engine;

    TransportBinding(FatalHandler fatalHandler, PeerMetrics metrics, AppendTraffic traffic) {
        this.fatalHandler = fatalHandler;
        this.metrics = metrics;
        this.traffic = traffic;
    }

    /** The statistics of the messages that pass through here. */
    AppendTraffic traffic() {
        return traffic;
    }

    void connect(MessageSink sink) {
        engine = sink;
    }

    @Override
    public void received(RaftMessage message) {
        traffic.received(message);
        var sink = engine;
        if (sink != null) {
            sink.received(message);
        }
    }

    @Override
    public void unreachable(MemberId peer) {
        metrics.lost(peer);
        traffic.lost(peer);
        var sink = engine;
        if (sink != null) {
            sink.unreachable(peer);
        }
    }

    @Override
    public void pongReceived(MemberId peer, Duration roundTrip) {
        metrics.pongReceived(peer, roundTrip);
        traffic.reached(peer);
    }

    @Override
    public void removed() {
        fatalHandler.removed();
    }
}

package turtlelab.node.peer.traffic;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.Time;
import turtlelab.node.consensus.Entry;
import turtlelab.node.consensus.Message;

/**
 * Statistics of the AppendEntries traffic between this member and the others since startup. Heartbeats are counted only when late, as in etcd. Thread-safe.
 */
public final class AppendTraffic {
    /**
 * The approximate size of an append without its entries.
 */
    private static final int OVERHEAD_BYTES = 64;

    private final Time time;
    private final Flow sent;
    private final Flow received;
    private final Map<MemberId, Acknowledgements> followers = new ConcurrentHashMap<>();

    private final Punctuality punctuality;

    /**
 * Creates empty statistics.
 * @param heartbeat the heartbeat interval
 */
    public AppendTraffic(Time time, Duration heartbeat) {
        this.time = time;
        this.punctuality = new Punctuality(time, heartbeat);
        this.sent = new Flow(time);
        this.received = new Flow(time);
    }

    /**
 * The total count and the recent rates.
 */
    public record Figures(long count, double perSecond, double bytesPerSecond) {}

    /** From sending to acknowledgement, in milliseconds; all 0 before the first. */
    public record Latency(
            double current,
            double average,
            double standardDeviation,
            double minimum,
            double maximum) {}

    /** What this member as a leader knows of a follower. */
    public record Follower(Latency latency, long failures, long successes) {}

    /**
 * Records an outgoing message.
 */
    public void sending(Message message) {
        if (message instanceof Message.Append append) {
            sent.passed(size(append));
            of(append.to()).sent(append.lastIndex());
        } else if (message instanceof Message.Heartbeat heartbeat) {
            punctuality.sending(heartbeat);
        }
    }

    /** Heartbeats of this member as a leader that went out too late. */
    public long lateHeartbeats() {
        return punctuality.late();
    }

    /**
 * Records an incoming message.
 */
    public void received(Message message) {
        switch (message) {
            case Message.Append append -> {
                received.passed(size(append));
                followers.values().forEach(Acknowledgements::forget);
            }
            case Message.AppendAccepted accepted -> of(accepted.from()).accepted(accepted.match());
            case Message.AppendRefused refused -> of(refused.from()).refused();
            case Message.PreVoteRequest _,
                    Message.PreVoteAnswer _,
                    Message.VoteRequest _,
                    Message.VoteAnswer _,
                    Message.Heartbeat _,
                    Message.HeartbeatAnswer _,
                    Message.ForwardedCommands _,
                    Message.ForwardedChange _,
                    Message.ForwardRefused _,
                    Message.ReadRequest _,
                    Message.ReadAnswer _,
                    Message.TimeoutNow _,
                    Message.SnapshotOffer _,
                    Message.SnapshotChunk _,
                    Message.SnapshotAnswer _,
                    Message.Removed _ -> {}
        }
    }

    /**
 * Records that a member is reachable.
 */
    public void reached(MemberId peer) {
        of(peer).reached();
    }

    /**
 * Records that the connection to a member was lost, with the appends in flight.
 */
    public void lost(MemberId peer) {
        of(peer).lost();
    }

    public Figures sent() {
        return sent.figures();
    }

    public Figures received() {
        return received.figures();
    }

    public Follower follower(MemberId id) {
        return of(id).figures();
    }

    private Acknowledgements of(MemberId peer) {
        return followers.computeIfAbsent(peer, _ -> new Acknowledgements(time));
    }

    private static long size(Message.Append append) {
        return OVERHEAD_BYTES + append.entries().stream().mapToLong(Entry::size).sum();
    }
}

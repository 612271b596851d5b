package turtlelab.node.transport.stats;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;

/**
 * Statistics of the AppendEntries traffic between this member and the others since startup.
 * Heartbeats are counted only when late, as in etcd. Thread-safe.
 */
public final class AppendTraffic {
    /** The approximate size of an append without its entries. */
    private static final int OVERHEAD_BYTES = 64;

    private final TimeSource time;
    private final AppendRateMeter sent;
    private final AppendRateMeter received;
    private final Map<MemberId, FollowerAckTracker> followers = new ConcurrentHashMap<>();

    private final LateHeartbeatDetector heartbeats;

    /**
     * Creates empty statistics.
     *
     * @param heartbeat the heartbeat interval
     */
    public AppendTraffic(TimeSource time, Duration heartbeat) {
        this.time = time;
        this.heartbeats = new LateHeartbeatDetector(time, heartbeat);
        this.sent = new AppendRateMeter(time);
        this.received = new AppendRateMeter(time);
    }

    /** The total count and the recent rates. */
    public record Rates(long count, double perSecond, double bytesPerSecond) {}

    /** From sending to acknowledgement, in milliseconds; all 0 before the first. */
    public record Latency(double current, double average, double standardDeviation, double minimum, double maximum) {}

    /** What this member as a leader knows of a follower. */
    public record Follower(Latency latency, long failures, long successes) {}

    /** Records an outgoing message. */
    public void sending(RaftMessage message) {
        if (message instanceof RaftMessage.AppendEntries append) {
            sent.add(size(append));
            of(append.to()).sent(append.lastIndex());
        } else if (message instanceof RaftMessage.Heartbeat heartbeat) {
            heartbeats.sending(heartbeat);
        }
    }

    /** Heartbeats of this member as a leader that went out too late. */
    public long lateHeartbeats() {
        return heartbeats.late();
    }

    /** Records an incoming message. */
    public void received(RaftMessage message) {
        switch (message) {
            case RaftMessage.AppendEntries append -> {
                received.add(size(append));
                followers.values().forEach(FollowerAckTracker::clearPending);
            }
            case RaftMessage.AppendAccepted accepted -> of(accepted.from()).accepted(accepted.match());
            case RaftMessage.AppendRefused refused -> of(refused.from()).refused();
            case RaftMessage.PreVoteRequest _,
                    RaftMessage.PreVoteResponse _,
                    RaftMessage.VoteRequest _,
                    RaftMessage.VoteResponse _,
                    RaftMessage.Heartbeat _,
                    RaftMessage.HeartbeatResponse _,
                    RaftMessage.ForwardedCommands _,
                    RaftMessage.ForwardedChange _,
                    RaftMessage.ForwardRefused _,
                    RaftMessage.ReadIndexRequest _,
                    RaftMessage.ReadIndexResponse _,
                    RaftMessage.TimeoutNow _,
                    RaftMessage.SnapshotOffer _,
                    RaftMessage.SnapshotChunk _,
                    RaftMessage.SnapshotResponse _,
                    RaftMessage.Removed _ -> {}
        }
    }

    /** Records that a member is reachable. */
    public void reached(MemberId peer) {
        of(peer).reached();
    }

    /** Records that the connection to a member was lost, with the appends in flight. */
    public void lost(MemberId peer) {
        of(peer).lost();
    }

    public Rates sent() {
        return sent.rates();
    }

    public Rates received() {
        return received.rates();
    }

    public Follower follower(MemberId id) {
        return of(id).stats();
    }

    private FollowerAckTracker of(MemberId peer) {
        return followers.computeIfAbsent(peer, _ -> new FollowerAckTracker(time));
    }

    private static long size(RaftMessage.AppendEntries append) {
        return OVERHEAD_BYTES
                + append.entries().stream().mapToLong(RaftEntry::size).sum();
    }
}

package turtlelab.node.replica.maintenance;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.text.LogPhrases;
import turtlelab.node.base.HeapTotal;
import turtlelab.node.base.MemberId;
import turtlelab.node.replica.Outcome;
import turtlelab.node.state.Command;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.alarm.Alarm;
import turtlelab.node.state.alarm.QuotaCost;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.mvcc.index.KeyMemory;

/**
 * A monitor of this member's backend quota and memory for data. A command that would exceed them is
 * not proposed; the alarm it raises then rejects such commands on every member, including those in
 * flight. Thread-safe.
 *
 * <p>The quota counts live data as of the last commit: freed space is reusable without
 * defragmentation, and commits are frequent.
 */
public final class QuotaMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(QuotaMonitor.class);

    private final RaisedAlarm alarm;
    private final Limits limits;
    private final MaintenanceAccess replica;
    private final Function<Command, CompletableFuture<Outcome>> proposer;
    private final DataAccount heap = new DataAccount(HeapTotal.OF_PROCESS);
    private final AtomicBoolean raising = new AtomicBoolean();
    private final AtomicBoolean warned = new AtomicBoolean();

    /**
     * The quotas.
     *
     * @param fileBytes live data in the state file; negative for no limit
     * @param data memory for the keys in the history, the leases and the v2 tree
     */
    public record Limits(long fileBytes, KeyMemory data) {}

    /**
     * Creates a monitor.
     *
     * @param proposer proposes commands
     */
    public QuotaMonitor(
            MemberId self,
            Limits limits,
            MaintenanceAccess replica,
            Function<Command, CompletableFuture<Outcome>> proposer) {
        this.alarm = new RaisedAlarm(self, Alarm.NOSPACE);
        this.limits = limits;
        this.replica = replica;
        this.proposer = proposer;
    }

    /**
     * The rejection of a command that exceeds the quota. The alarm is active when the future
     * completes.
     */
    public Optional<CompletableFuture<Rejection>> rejection(Command command) {
        var cost = QuotaCost.of(command);
        if (cost == 0 || fits(cost, !QuotaCost.isGrant(command))) {
            return Optional.empty();
        }
        return Optional.of(
                isRaised()
                        ? CompletableFuture.completedFuture(Rejection.NO_SPACE)
                        : raiseAlarm().thenApply(_ -> Rejection.NO_SPACE));
    }

    /**
     * Raises the alarm if commands proposed by other members have filled this one. Timer thread.
     */
    public void tick() {
        var memory = replica.view().memory();
        heap.update(
                memory.data().heapBytes() + memory.accountBytes(),
                replica.storage().liveBytes());
        if (isRaised()) {
            return;
        }
        warned.set(false);
        if (!fits(0, true) && raising.compareAndSet(false, true)) {
            var _ = raiseAlarm().thenRun(() -> raising.set(false));
        }
    }

    /** Whether clients hold the memory that more data would need. */
    public boolean isHeapExhausted() {
        return heap.isExhausted();
    }

    /** Returns the data's memory to the total, since the process may outlive this member. */
    public void close() {
        heap.close();
    }

    private boolean fits(long cost, boolean makesRevision) {
        boolean isFull = heap.isExhausted() || replica.view().memory().data().exceeds(limits.data);
        return fitsFile(cost) && (!isFull || (makesRevision && isWaitingForARevision()));
    }

    /**
     * A compaction keeps keys deleted at exactly its revision. Removing them takes a compaction at
     * a newer revision, so one more write must be allowed.
     */
    private boolean isWaitingForARevision() {
        var kv = replica.view().kv();
        return kv.compactedRevision() == kv.revision();
    }

    private boolean fitsFile(long cost) {
        return limits.fileBytes < 0 || replica.storage().liveBytes() + cost <= limits.fileBytes;
    }

    private boolean isRaised() {
        return replica.view().alarms().contains(alarm);
    }

    private CompletableFuture<Outcome> raiseAlarm() {
        if (warned.compareAndSet(false, true)) {
            logWarning();
        }
        return proposer.apply(new Command.RaiseAlarm(alarm));
    }

    private void logWarning() {
        var memory = replica.view().memory();
        if (memory.data().exceeds(limits.data)) {
            LOG.warn(
                    "no space: the {} keys in the history use {} MB of heap, leases {} MB and v2 keys {} MB"
                            + " (limit {} together), and long keys {} MB off-heap (limit {}); delete or revoke some,"
                            + " compact and disarm the alarm, or "
                            + LogPhrases.LARGER_HEAP,
                    replica.view().kv().keys(),
                    memory.index().heapBytes() >> 20,
                    memory.leaseBytes() >> 20,
                    memory.v2Bytes() >> 20,
                    limits.data.heapBytes() >> 20,
                    memory.index().offHeapBytes() >> 20,
                    limits.data.offHeapBytes() >> 20);
        } else if (heap.isExhausted()) {
            LOG.warn(
                    "no space: the data uses {} MB of heap, and connections, streams and watches use the rest;"
                            + " close some and disarm the alarm, or "
                            + LogPhrases.LARGER_HEAP,
                    memory.data().heapBytes() >> 20);
        } else {
            LOG.warn(
                    "no space: the state file has reached its quota of {} bytes;"
                            + " compact and disarm the alarm, or raise --quota-backend-bytes",
                    limits.fileBytes);
        }
    }
}

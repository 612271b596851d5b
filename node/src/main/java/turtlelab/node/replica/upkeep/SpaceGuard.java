package turtlelab.node.replica.upkeep;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.MemberId;
import turtlelab.node.replica.Outcome;
import turtlelab.node.state.Command;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.alarm.Alarm;
import turtlelab.node.state.alarm.Growth;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.kv.index.KeyMemory;

/**
 * A monitor of this member's backend quota and key memory. A command that would exceed them is not proposed; the alarm it raises then rejects such commands on every member, including those in flight. Thread-safe. <p>The quota counts live data as of the last commit: freed space is reusable without defragmentation, and commits are frequent.
 */
public final class SpaceGuard {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceGuard.class);

    private final RaisedAlarm alarm;
    private final Limits limits;
    private final Inside inside;
    private final Function<Command, CompletableFuture<Outcome>> door;
    private final AtomicBoolean raising = new AtomicBoolean();
    private final AtomicBoolean told = new AtomicBoolean();

    /**
 * The quotas.
 * @param fileBytes live data in the state file; negative for no limit
 * @param keys memory for all keys in the history
 */
    public record Limits(long fileBytes, KeyMemory keys) {}

    /**
 * Creates a monitor.
 * @param door proposes commands
 */
    public SpaceGuard(
            MemberId self,
            Limits limits,
            Inside inside,
            Function<Command, CompletableFuture<Outcome>> door) {
        this.alarm = new RaisedAlarm(self, Alarm.NOSPACE);
        this.limits = limits;
        this.inside = inside;
        this.door = door;
    }

    /**
 * The rejection of a command that exceeds the quota. The alarm is active when the future completes.
 */
    public Optional<CompletableFuture<Rejection>> refusal(Command command) {
        var growth = Growth.of(command);
        if (growth == 0 || fits(growth)) {
            return Optional.empty();
        }
        return Optional.of(
                isRaised()
                        ? CompletableFuture.completedFuture(Rejection.NO_SPACE)
                        : raise().thenApply(_ -> Rejection.NO_SPACE));
    }

    /**
 * Raises the alarm if commands proposed by other members have filled this one. Timer thread.
 */
    public void tick() {
        if (isRaised()) {
            return;
        }
        told.set(false);
        if (!fits(0) && raising.compareAndSet(false, true)) {
            var _ = raise().thenRun(() -> raising.set(false));
        }
    }

    private boolean fits(long growth) {
        return fitsFile(growth) && (!keys().exceeds(limits.keys) || isWaitingForARevision());
    }

    /**
 * A compaction keeps keys deleted at exactly its revision. Removing them takes a compaction at a newer revision, so one more write must be allowed.
 */
    private boolean isWaitingForARevision() {
        var kv = inside.state().kv();
        return kv.compactedRevision() == kv.revision();
    }

    private boolean fitsFile(long growth) {
        return limits.fileBytes < 0 || inside.storage().liveBytes() + growth <= limits.fileBytes;
    }

    private KeyMemory keys() {
        return inside.state().kv().memory();
    }

    private boolean isRaised() {
        return inside.state().alarms().contains(alarm);
    }

    private CompletableFuture<Outcome> raise() {
        if (told.compareAndSet(false, true)) {
            tell();
        }
        return door.apply(new Command.RaiseAlarm(alarm));
    }

    private void tell() {
        var keys = keys();
        if (keys.exceeds(limits.keys)) {
            LOG.warn(
                    "no space: the {} keys in the history use {} MB of heap (limit {}) and {} MB off-heap (limit {}); compact and disarm the alarm, or give this member a larger heap (TURTLED_HEAP)",
                    inside.state().kv().keys(),
                    keys.heapBytes() >> 20,
                    limits.keys.heapBytes() >> 20,
                    keys.outsideBytes() >> 20,
                    limits.keys.outsideBytes() >> 20);
        } else {
            LOG.warn(
                    "no space: the state file has reached its quota of {} bytes; compact and disarm the alarm, or raise --quota-backend-bytes",
                    limits.fileBytes);
        }
    }
}

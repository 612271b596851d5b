package turtlelab.labctl.fault.daemon;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import turtlelab.labctl.fault.model.EffectiveFaults;

/**
 * The wait between two passes of the fault daemon. labctl ends it after each change, and timed faults shorten it. The
 * remaining pass each second notices what nobody reports, such as a node that has crashed.
 */
final class ReconcileTimer {
    static final Duration IDLE_PAUSE = Duration.ofSeconds(1);
    static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    private final Semaphore woken = new Semaphore(0);

    /** The time until a fault expires or enters its next period, and at most the idle pause. */
    static Duration pauseFor(EffectiveFaults effective) {
        long millis = IDLE_PAUSE.toMillis();
        for (var fault : effective.faults()) {
            millis = Math.min(millis, fault.until() - effective.now());
            long period = fault.dose().everyMillis();
            if (period > 0) {
                millis = Math.min(millis, period - Math.floorMod(effective.now() - fault.since(), period));
            }
        }
        return Duration.ofMillis(millis);
    }

    /** Ends the current or the next wait. Any thread. */
    void wake() {
        woken.release();
    }

    /** Waits for a pause, and returns whether it was woken instead. */
    boolean await(Duration pause) throws InterruptedException {
        boolean isWoken = woken.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS);
        if (isWoken) {
            woken.drainPermits();
        }
        return isWoken;
    }
}

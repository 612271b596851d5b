package turtlelab.labctl.motion;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import turtlelab.join.base.Clock;
import turtlelab.join.motion.Stroke;

/**
 * The clock of all who look at a lab again and again. While a flood of writes keeps every node
 * busy, their pauses are longer, so that the processors work for the cluster. Whatever disturbs the
 * flood or changes the lab ends all those pauses at once.
 */
public final class Tempo implements Clock {
    private static final int STRETCH = 30;
    private static final Duration MOST_MORE = Duration.ofSeconds(5);

    /** One cause has many effects, and they are not all there at once. */
    private static final Duration ALERT = Duration.ofSeconds(2);

    private final Clock time;
    private final Set<String> flooded = new HashSet<>();
    private final Set<String> calm = new HashSet<>();
    private CountDownLatch disturbance = new CountDownLatch(1);
    private long disturbedAt;

    public Tempo(Clock time) {
        this.time = time;
        disturbedAt = time.nanos();
    }

    @Override
    public long nanos() {
        return time.nanos();
    }

    @Override
    public void pause(Duration length) throws InterruptedException {
        var next = nextDisturbance();
        var more = extension(length);
        if (more.isZero()) {
            time.pause(length);
        } else {
            var _ =
                    next.await(
                            Stroke.after(length.plus(more), time).toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    /** How much longer than asked for a pause is now. */
    synchronized Duration extension(Duration length) {
        return isFlood()
                ? Duration.ofNanos(Math.min(length.toNanos() * (STRETCH - 1), MOST_MORE.toNanos()))
                : Duration.ZERO;
    }

    /** Whether the nodes do nothing but take a flood of writes. */
    public synchronized boolean isFlood() {
        return !flooded.isEmpty() && calm.isEmpty() && !isAlert();
    }

    /** Whether the lab or its members have changed a moment ago. */
    public synchronized boolean isAlert() {
        return time.since(disturbedAt).compareTo(ALERT) < 0;
    }

    /** This node commits a flood of writes, and does nothing else. */
    synchronized void floods(String node) {
        flooded.add(node);
        calm.remove(node);
    }

    /** This node commits little or nothing, if only for a moment, or has changed its role. */
    synchronized void rests(String node) {
        flooded.remove(node);
        if (calm.add(node)) {
            wake();
        }
    }

    /** This node's daemon has ended. */
    synchronized void loses(String node) {
        flooded.remove(node);
        calm.remove(node);
        stir();
    }

    /** Something may have changed: all shall look. */
    synchronized void stir() {
        disturbedAt = time.nanos();
        wake();
    }

    private void wake() {
        disturbance.countDown();
        disturbance = new CountDownLatch(1);
    }

    private synchronized CountDownLatch nextDisturbance() {
        return disturbance;
    }
}

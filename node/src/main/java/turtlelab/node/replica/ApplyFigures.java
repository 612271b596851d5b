package turtlelab.node.replica;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import turtlelab.node.base.Time;
import turtlelab.node.replica.upkeep.ImageFigures;
import turtlelab.node.storage.ImageReader;

/**
 * Metrics of applying entries, since startup. Written by the apply thread, read by any.
 */
final class ApplyFigures {
    /** What etcd calls a slow apply. */
    private static final long SLOW_NANOS = 100_000_000;

    private final Time time;
    private final LongAdder answered = new LongAdder();
    private final LongAdder slow = new LongAdder();
    private final ImageFigures images = new ImageFigures();
    private volatile boolean installing;

    ApplyFigures(Time time) {
        this.time = time;
    }

    /**
 * Applies one entry and counts it if it is slow.
 */
    <T> T timed(Supplier<T> entry) {
        long from = time.nanos();
        var result = entry.get();
        if (time.nanos() - from > SLOW_NANOS) {
            slow.increment();
        }
        return result;
    }

    /**
 * Counts entries that a local caller waited for.
 */
    void answered(int entries) {
        answered.add(entries);
    }

    /**
 * Times a newly captured snapshot until it is closed.
 */
    ImageReader timed(ImageReader image) {
        long from = time.nanos();
        return image.whenClosed(() -> images.given().add(time.nanos() - from));
    }

    /**
 * Wraps a snapshot installer so that the metrics show when it runs.
 */
    Images.Reception reception(Images.Installation installation) {
        return new Images.Reception(
                (mark, storage) -> {
                    installing = true;
                    installation.installed(mark, storage);
                    installing = false;
                },
                images,
                time);
    }

    ReplicaMetrics.Applying now() {
        return new ReplicaMetrics.Applying(answered.sum(), slow.sum(), installing, images);
    }
}

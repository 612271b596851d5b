package turtlelab.features.stage;

import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.IntStream;

/**
 * A pool of slots for running scenarios in parallel, since they mostly wait. A scenario gets exclusive use of the most recently released slot, whose lab may be reusable.
 */
final class Stages {

    private static final Stages OF_THIS_RUN = new Stages(Script.stages());
    private static final ThreadLocal<Stage> MINE = new ThreadLocal<>();

    private final List<Stage> all;
    private final Deque<Stage> free;

    private Stages(int count) {
        all = IntStream.range(0, count).mapToObj(Script::new).map(Stage::new).toList();
        free = new ConcurrentLinkedDeque<>(all);
    }

    static Stages ofThisRun() {
        return OF_THIS_RUN;
    }

    /**
 * Acquires a slot for this thread's scenario. {@link Playbill} ensures that one is free.
 */
    Stage enter() {
        var stage = free.pollFirst();
        if (stage == null) {
            throw new IllegalStateException(
                    "more scenarios at once than the %d stages".formatted(all.size()));
        }
        MINE.set(stage);
        return stage;
    }

    /**
 * The slot that this thread has acquired.
 */
    Stage mine() {
        var stage = MINE.get();
        if (stage == null) {
            throw new IllegalStateException("this scenario has entered no stage");
        }
        return stage;
    }

    /**
 * Releases the slot for the next scenario.
 */
    void leave() {
        var stage = MINE.get();
        if (stage != null) {
            MINE.remove();
            free.addFirst(stage);
        }
    }

    /** Takes all labs down. */
    void clear() throws InterruptedException {
        for (var stage : all) {
            stage.clear();
        }
    }
}

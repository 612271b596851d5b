package turtlelab.labctl.view.source;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Source;
import turtlelab.classroom.journal.Journal;
import turtlelab.join.base.Clock;
import turtlelab.labctl.lab.LiveLab;

/**
 * A monitor that feeds a journal from a lab directory, where labs may be created and destroyed.
 */
public final class Lookout implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration FIRST_LOOK = Duration.ofSeconds(5);

    private final Supplier<Optional<LiveLab>> raised;
    private final Journal journal;

    private final Rounds rounds;
    private final CountDownLatch looked = new CountDownLatch(1);
    private Optional<LabWatcher> watcher = Optional.empty();

    /**
 * Starts polling.
 * @param beside additional sources that need no lab
 */
    public Lookout(
            Supplier<Optional<LiveLab>> raised, Journal journal, Clock time, List<Source> beside) {
        this.raised = raised;
        this.journal = journal;

        rounds = new Rounds(time);
        rounds.add("lab", this::look);
        beside.forEach(source -> rounds.add(afterTheFirstLook(source), journal::tell));
    }

    /**
 * An earlier event would make the view report that there is no lab.
 */
    private Source afterTheFirstLook(Source source) {
        return listener -> {
            var _ = looked.await(FIRST_LOOK.toNanos(), TimeUnit.NANOSECONDS);
            source.follow(listener);
        };
    }

    private Duration look() {
        try {
            return follow();
        } finally {
            looked.countDown();
        }
    }

    private synchronized Duration follow() {
        var lab = raised.get();
        if (lab.isEmpty()) {
            stop();
            journal.tell(new Event.Lab("", "", List.of()));
            journal.tell(new Event.Members(List.of()));
            journal.tell(new Event.Faults(List.of()));
            journal.tell(new Event.Clock(1, false, ""));
            return PAUSE;
        }
        if (watcher.isEmpty()) {
            watcher = Optional.of(new LabWatcher(lab.get(), journal));
        }
        watcher.get().follow(lab.get());
        return PAUSE;
    }

    private synchronized void stop() {
        watcher.ifPresent(LabWatcher::close);
        watcher = Optional.empty();
    }

    @Override
    public void close() {
        rounds.close();
        stop();
    }
}

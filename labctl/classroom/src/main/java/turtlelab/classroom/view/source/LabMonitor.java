package turtlelab.classroom.view.source;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.classroom.journal.EventJournal;
import turtlelab.common.base.Clock;
import turtlelab.labctl.fault.event.PollerGroup;
import turtlelab.labctl.lab.LiveLab;

/** A monitor that feeds a journal from a lab directory, where labs may be created and destroyed. */
public final class LabMonitor implements AutoCloseable {
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);
    private static final Duration LAB_INTERVAL = Duration.ofSeconds(10);
    private static final Duration SCAN_INTERVAL = Duration.ofMillis(300);
    private static final Duration UNREAD_SCAN_INTERVAL = Duration.ofSeconds(1);
    private static final Duration FIRST_POLL_TIMEOUT = Duration.ofSeconds(5);

    private final Supplier<Optional<LiveLab>> currentLab;
    private final EventJournal journal;

    private final PollerGroup pollers;
    private final LabChanges changes;
    private final LabFileScanner scanner;
    private final CountDownLatch firstPoll = new CountDownLatch(1);
    private Optional<LabWatcher> watcher = Optional.empty();
    private Optional<String> lastCreated = Optional.empty();

    /** Starts a monitor whose additional sources need no signals. */
    public LabMonitor(
            Supplier<Optional<LiveLab>> currentLab,
            EventJournal journal,
            Clock time,
            List<LabEventSource> extraSources) {
        this(currentLab, journal, time, extraSources, new LabChanges(), List.of());
    }

    /**
     * Starts observing.
     *
     * @param extraSources additional sources that need no lab
     * @param extraFiles the files and folders whose changes concern those sources, or announce a lab
     */
    public LabMonitor(
            Supplier<Optional<LiveLab>> currentLab,
            EventJournal journal,
            Clock time,
            List<LabEventSource> extraSources,
            LabChanges changes,
            List<Path> extraFiles) {
        this.changes = changes;
        scanner = new LabFileScanner(extraFiles);
        this.currentLab = currentLab;
        this.journal = journal;

        pollers = new PollerGroup(time);
        pollers.addOnChange("lab", changes.setup(), MIN_INTERVAL, this::poll);
        pollers.add("files", this::scan);
        extraSources.forEach(source ->
                pollers.addStream("source", () -> afterFirstPoll(source).follow(journal::publish)));
    }

    /** An earlier event would make the view report that there is no lab. */
    private LabEventSource afterFirstPoll(LabEventSource source) {
        return listener -> {
            var _ = firstPoll.await(FIRST_POLL_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
            source.follow(listener);
        };
    }

    private synchronized Duration scan() {
        if (scanner.scan(watcher.map(LabWatcher::lab))) {
            changes.signalSetup();
        }
        watcher.ifPresent(LabWatcher::tick);
        return journal.hasReaders() ? SCAN_INTERVAL : UNREAD_SCAN_INTERVAL;
    }

    private Duration poll() {
        try {
            return follow();
        } finally {
            firstPoll.countDown();
        }
    }

    private synchronized Duration follow() {
        var lab = currentLab.get().filter(it -> !it.folder().isEmptied());
        var created = lab.flatMap(it -> it.folder().creationTime());
        boolean isReplaced = watcher.isPresent() && lastCreated.isPresent() && !created.equals(lastCreated);
        lastCreated = created;
        if (lab.isEmpty() || isReplaced) {
            stop();
            journal.publish(new LabEvent.Lab("", "", List.of()));
            journal.publish(new LabEvent.Members(List.of()));
            journal.publish(new LabEvent.Faults(List.of()));
            journal.publish(new LabEvent.Clock(1, false, ""));
            return isReplaced ? MIN_INTERVAL : LAB_INTERVAL;
        }
        if (watcher.isEmpty()) {
            watcher = Optional.of(new LabWatcher(lab.get(), journal, changes));
        }
        watcher.get().follow(lab.get());
        return LAB_INTERVAL;
    }

    private synchronized void stop() {
        watcher.ifPresent(LabWatcher::close);
        watcher = Optional.empty();
    }

    @Override
    public void close() {
        pollers.close();
        stop();
    }
}

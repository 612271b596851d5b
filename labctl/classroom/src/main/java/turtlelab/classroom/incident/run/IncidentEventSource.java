package turtlelab.classroom.incident.run;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.classroom.incident.AttemptRecord;
import turtlelab.classroom.incident.IncidentReport;
import turtlelab.classroom.incident.IncidentScore;
import turtlelab.classroom.incident.WrappedText;
import turtlelab.classroom.incident.canary.OrderLog;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.ChangeWaiter;
import turtlelab.common.base.Clock;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LabFolder;

/** An event source that publishes a lab's incident, every second while it is open. It contacts no node. */
public final class IncidentEventSource implements LabEventSource {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final IncidentStore store;
    private final ChangeSignal changes;

    public IncidentEventSource(LabFolder folder) {
        this(folder, new ChangeSignal());
    }

    /** A source that is signalled when an incident may have begun. */
    public IncidentEventSource(LabFolder folder, ChangeSignal changes) {
        this.changes = changes;
        store = new IncidentStore(folder);
    }

    @Override
    public void follow(Consumer<LabEvent> listener) throws InterruptedException {
        var waiter = new ChangeWaiter(changes, Clock.SYSTEM);
        long published = 0;
        while (true) {
            listener.accept(new LabEvent.Pager(current()));
            var orders = new OrderLog(store.path()).orders();
            if (!orders.isEmpty() && orders.getLast().at() != published) {
                published = orders.getLast().at();
                listener.accept(new LabEvent.Order(published, orders.getLast().millis()));
            }
            waiter.await(POLL_INTERVAL, store.isOpen() ? POLL_INTERVAL : ChangeWaiter.RESYNC_INTERVAL);
        }
    }

    /** The open incident, or else the last one of this lab. */
    public Optional<LabEvent.Incident> current() {
        try {
            return store.open()
                    .map(it -> IncidentSession.report(store, it))
                    .or(store::last)
                    .map(IncidentEventSource::describe);
        } catch (LabException | UncheckedIOException _) {
            return Optional.empty(); // being replaced, or damaged, which `labctl incident` reports
        }
    }

    private static LabEvent.Incident describe(AttemptRecord history) {
        var attempt = history.shift();
        var report = new IncidentReport(history);
        var json = report.json();
        var score = IncidentScore.of(history);
        boolean isOpen = history.state() == AttemptRecord.State.OPEN;
        return new LabEvent.Incident(
                json.path("name").asText("random"),
                json.path("state").asText(),
                json.path("headline").asText(),
                json.path("pager").asText(),
                attempt.began(),
                isOpen ? Optional.empty() : Optional.of(attempt.began() + history.millis()),
                attempt.incident().par().toString(),
                score.points(),
                score.costs().stream()
                        .map(it -> -it.points() + ": " + it.reason())
                        .toList(),
                attempt.hints(),
                isOpen ? List.of() : report.debrief(WrappedText.UNWRAPPED));
    }
}

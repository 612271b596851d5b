package turtlelab.system.operator;

import static turtlelab.common.fixture.Eventually.eventually;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.journal.EventJournal;
import turtlelab.classroom.view.source.LabChanges;
import turtlelab.classroom.view.source.LabMonitor;
import turtlelab.common.base.Clock;
import turtlelab.labctl.cli.Labctl;
import turtlelab.labctl.provider.LabFinder;

/** A view of a lesson's labs that checks the times by which the page orders its arrows. */
final class StageObserver implements AutoCloseable {

    private final Queue<LabEvent> events = new ConcurrentLinkedQueue<>();
    private final LabMonitor monitor;

    StageObserver(Path folder) {
        var journal = new EventJournal(
                InstantSource.system(), Clock.SYSTEM, Duration.ofSeconds(1), it -> events.add(it.event()));
        var session = Labctl.session(System.getenv(), folder);
        monitor = new LabMonitor(
                () -> LabFinder.findIn(session),
                journal,
                Clock.SYSTEM,
                List.of(),
                new LabChanges(),
                List.of(folder.resolve(".lab")));
    }

    void awaitOk() {
        eventually(
                "the view shows a write's OK",
                () -> events.stream().anyMatch(it -> it instanceof LabEvent.Call call && isOk(call)));
    }

    /** Among three nodes, a leader needs one acknowledgement between a write's request and its response. */
    void assertNoOkPrecedesItsMajority() {
        for (var event : events) {
            if (event instanceof LabEvent.Call call && isOk(call)) {
                eventually(
                        "an acknowledgement precedes " + call,
                        () -> events.stream().anyMatch(it -> acknowledges(it, call)));
            }
        }
    }

    private static boolean isOk(LabEvent.Call call) {
        return call.response().equals(Optional.of("OK"));
    }

    private static boolean acknowledges(LabEvent event, LabEvent.Call call) {
        return event instanceof LabEvent.Message message
                && message.kind().equals("append-accepted")
                && message.arrives()
                        .filter(it -> call.began() <= it && it <= call.ended())
                        .isPresent();
    }

    @Override
    public void close() {
        monitor.close();
    }
}

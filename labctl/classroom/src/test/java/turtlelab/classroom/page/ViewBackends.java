package turtlelab.classroom.page;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.action.ActionExecutor;
import turtlelab.classroom.action.CommandConsole;
import turtlelab.classroom.action.SeatOverview;
import turtlelab.classroom.journal.ConsoleLog;
import turtlelab.classroom.journal.EventFeed;

/** Backends for tests, without a recording. Their console only echoes what is typed. */
public final class ViewBackends {
    private ViewBackends() {}

    /** A backend with one frame. */
    public static ViewBackend simple() {
        return of(new SingleFrameFeed(), new RecordingActionExecutor());
    }

    static ViewBackend of(EventFeed feed, ActionExecutor actions) {
        return of(new EventStreams(feed, InstantSource.system()), actions);
    }

    static ViewBackend of(EventStreams streams, ActionExecutor actions) {
        return new ViewBackend(
                streams,
                actions,
                new EchoConsole(new ConsoleLog(InstantSource.system(), Duration.ZERO)),
                () -> Path.of("no-recording"),
                () -> SeatOverview.NONE);
    }

    private record EchoConsole(ConsoleLog log) implements CommandConsole {
        @Override
        public void run(String line) {
            log.add("command", line);
        }

        @Override
        public void cancel() {
            log.add("failure", "cancelled");
        }

        @Override
        public void cancel(long command) {
            log.end(command);
        }

        @Override
        public Optional<Path> findReport(String name) {
            return Optional.of(Path.of(name)).filter(Files::exists);
        }

        @Override
        public List<String> complete(String line) {
            return List.of(line);
        }

        @Override
        public Update poll(long after) throws InterruptedException {
            return log.poll(after);
        }
    }
}

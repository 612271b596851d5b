package turtlelab.labctl.lesson;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import turtlelab.classroom.lesson.Start;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.exec.Tree;
import turtlelab.drivers.local.Detached;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;
import turtlelab.join.base.Reason;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.Seat;
import turtlelab.labctl.lab.background.OwnJava;

/**
 * The name server and discovery service of a lesson. Each is a labctl process that {@code down} stops.
 */
record Services(LabFolder folder) {
    private static final String MAIN = "turtlelab.labctl.cli.Labctl";
    private static final List<String> VERBS = List.of("dns", "discovery");
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(50);

    static boolean isOne(List<String> words) {
        return VERBS.contains(words.getFirst()) && words.contains("serve");
    }

    /**
 * Whether this command may need a service.
 */
    static boolean mayServe(String verb) {
        return VERBS.stream().anyMatch(verb::startsWith);
    }

    /** Starts those of this start state that do not run, and waits until they listen. */
    void start(Start start) throws InterruptedException {
        for (var line : start.serve()) {
            var home = home(line.verb());
            if (daemon(home).process().isEmpty()) {
                launch(home, line.words());
            }
        }
    }

    void stop() throws InterruptedException {
        for (var verb : VERBS) {
            var daemon = daemon(home(verb));
            daemon.process()
                    .flatMap(it -> ProcessHandle.of(it.pid()))
                    .ifPresent(ProcessHandle::destroyForcibly);
            var _ = Deadline.in(LIMIT, Clock.SYSTEM).await(PAUSE, () -> daemon.process().isEmpty());
        }
        Tree.remove(new Desk(folder).services());
    }

    private void launch(Path home, List<String> words) throws InterruptedException {
        Tree.remove(home);
        try {
            Files.createDirectories(home);
            // A lab file of its own, or it would take the learner's for its lab.
            Files.writeString(home.resolve(LabFile.NAME), "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var daemon = daemon(home);
        daemon.launch(List.of(), command(words));
        var _ =
                Deadline.in(LIMIT, Clock.SYSTEM)
                        .await(PAUSE, () -> listens(home) || daemon.process().isEmpty());
        if (!listens(home)) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "`labctl %s` does not start: %s".formatted(String.join(" ", words), log(home)));
        }
    }

    /** Both print their address first, alone on its line. */
    private static boolean listens(Path home) {
        return log(home).lines().anyMatch(it -> it.matches("\\S+:[0-9]+\\S*"));
    }

    private static String log(Path home) {
        try {
            return Files.readString(home.resolve("log")).strip();
        } catch (IOException e) {
            return Reason.of(e);
        }
    }

    private Command command(List<String> words) {
        var seat = folder.seat().map(Seat::toString).orElse("");
        var command = OwnJava.running(MAIN, words);
        var environment = new HashMap<>(command.environment());
        environment.put(Seat.VARIABLE, seat);
        return command.with(environment);
    }

    private Path home(String verb) {
        return new Desk(folder).services().resolve(verb);
    }

    private static Detached daemon(Path home) {
        return new Detached(home, home.resolve("log"));
    }
}

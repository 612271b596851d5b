package turtlelab.classroom.lesson.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.classroom.lesson.LessonSetup;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.base.IoErrors;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.local.DetachedProcess;
import turtlelab.labctl.lab.ChildJvm;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.Seat;

/**
 * The name server and discovery service of a lesson. Each is a labctl process that {@code down}
 * stops.
 */
record LessonServices(LabFolder folder) {
    private static final List<String> COMMANDS = List.of("dns", "discovery");
    private static final Pattern ADDRESS = Pattern.compile("\\S+:[0-9]+\\S*");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    static boolean isService(List<String> args) {
        return COMMANDS.contains(args.getFirst()) && args.contains("serve");
    }

    /** Whether this command may need a service. */
    static boolean mayBeNeededBy(String commandName) {
        return COMMANDS.stream().anyMatch(commandName::startsWith);
    }

    /** Starts those of this start state that do not run, and waits until they listen. */
    void start(LessonSetup lessonSetup) throws InterruptedException {
        for (var line : lessonSetup.serve()) {
            var home = home(line.command());
            if (daemon(home).process().isEmpty()) {
                launch(home, line.args());
            }
        }
    }

    /** The addresses at which they listen. */
    List<String> addresses() {
        return COMMANDS.stream()
                .flatMap(it ->
                        log(home(it)).lines().filter(ADDRESS.asMatchPredicate()).limit(1))
                .map(it -> it.replaceAll(".*//|/.*", ""))
                .toList();
    }

    /** Also ends the lesson's background clients. */
    void stop() throws InterruptedException {
        var all = new ArrayList<>(new BackgroundClients(new ProgressStore(folder)).all());
        COMMANDS.forEach(it -> all.add(daemon(home(it))));
        for (var daemon : all) {
            daemon.kill();
        }
        FileTree.remove(new ProgressStore(folder).services());
    }

    private void launch(Path home, List<String> args) throws InterruptedException {
        FileTree.remove(home);
        try {
            Files.createDirectories(home);
            // A lab file of its own, or it would take the participant's for its lab.
            Files.writeString(home.resolve(LabFile.NAME), "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var daemon = daemon(home);
        daemon.launch(List.of(), command(args));
        if (!daemon.awaitReady(TIMEOUT, () -> listens(home))) {
            throw LabException.unavailable(
                    "`labctl %s` does not start: %s".formatted(String.join(" ", args), log(home)));
        }
    }

    /** Both print their address first, alone on its line. */
    private static boolean listens(Path home) {
        return log(home).lines().anyMatch(ADDRESS.asMatchPredicate());
    }

    private static String log(Path home) {
        try {
            return Files.readString(home.resolve("log")).strip();
        } catch (IOException e) {
            return IoErrors.describe(e);
        }
    }

    /** A labctl process on the participant's seat. */
    ShellCommand command(List<String> args) {
        var seat = folder.seat().map(Seat::toString).orElse("");
        var command = ChildJvm.labctl(args);
        var environment = new HashMap<>(command.environment());
        environment.put(Seat.VARIABLE, seat);
        environment.put(CommandCapture.NESTED, "true");
        return command.with(environment);
    }

    private Path home(String commandName) {
        return new ProgressStore(folder).services().resolve(commandName);
    }

    private static DetachedProcess daemon(Path home) {
        return new DetachedProcess(home, home.resolve("log"));
    }
}

package turtlelab.classroom.lesson.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.text.AtomicFile;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.local.DetachedProcess;

/** The client commands that a lesson runs in the background, such as watches and locks. */
record BackgroundClients(ProgressStore store) {
    private static final int MAX_CLIENTS = 12;
    private static final int MAX_IN_SEAT = 4;
    private static final int MAX_OUTPUT = 16 * 1024;

    /** Starts a command, and returns its number. */
    int start(ShellCommand command, Consumer<ProcessBuilder> setup) throws IOException {
        int number = IntStream.rangeClosed(1, MAX_CLIENTS)
                .filter(it -> client(it).process().isEmpty())
                .findFirst()
                .orElseThrow(() -> LabException.refused(
                        MAX_CLIENTS + " commands run in the background: `labctl lesson retry` ends them"));
        Files.createDirectories(home(number));
        client(number).launch(List.of(), command, setup);
        return number;
    }

    /** Each client is a JVM, and a seat shares its machine with the class. */
    void requireRoomInSeat() {
        if (listPids().size() >= MAX_IN_SEAT) {
            throw LabException.refused(MAX_IN_SEAT
                    + " commands still run in the background: let them finish, or run `labctl lesson retry`");
        }
    }

    /** Passes on what they have printed since the last call, each line with its number. */
    void drain(Consumer<String> output) throws IOException {
        for (int number = 1; number <= MAX_CLIENTS; number++) {
            var log = home(number).resolve("log");
            var mark = log.resolveSibling("shown");
            long from = Files.exists(mark) ? Long.parseLong(Files.readString(mark)) : 0;
            if (log.toFile().length() > from) {
                try (var in = Files.newInputStream(log)) {
                    in.skipNBytes(from);
                    var bytes = in.readNBytes(MAX_OUTPUT);
                    AtomicFile.write(mark, String.valueOf(from + bytes.length));
                    new String(bytes, UTF_8)
                            .lines()
                            .map(("[" + number + "] ")::concat)
                            .forEach(output);
                }
            }
        }
    }

    List<Long> listPids() {
        return all().stream()
                .flatMap(it -> it.process().stream())
                .map(NodeProcess::pid)
                .toList();
    }

    List<DetachedProcess> all() {
        return IntStream.rangeClosed(1, MAX_CLIENTS).mapToObj(this::client).toList();
    }

    private DetachedProcess client(int number) {
        return new DetachedProcess(home(number), home(number).resolve("log"));
    }

    private Path home(int number) {
        return store.services().resolve("client-" + number);
    }
}

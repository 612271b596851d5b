package turtlelab.labctl.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import turtlelab.drivers.api.HostTools;

/** A set of CPU-bound processes that simulate a busy machine. */
record BackgroundCpuLoad(List<Process> processes) implements AutoCloseable {
    /** Exits by itself when labctl is killed. */
    private static final String SPIN = "while kill -0 $PPID; do :; done";

    /** Starts the processes, which run until this is closed. */
    static BackgroundCpuLoad start(int count) {
        var busy = new BackgroundCpuLoad(new ArrayList<>());
        try {
            for (int i = 0; i < count; i++) {
                busy.processes.add(new ProcessBuilder(command()).start());
            }
            return busy;
        } catch (IOException e) {
            busy.close();
            throw new UncheckedIOException(e);
        }
    }

    /** Linux may share CPU time by session: in ours they would slow the clients, not the nodes. */
    private static List<String> command() {
        var command = List.of("setsid", "/bin/sh", "-c", SPIN);
        return HostTools.findMissing(System.getenv(), "setsid").isEmpty()
                ? command
                : command.subList(1, command.size());
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
    }
}

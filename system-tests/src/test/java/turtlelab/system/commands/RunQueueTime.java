package turtlelab.system.commands;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** The time for which a command was ready to run while other work had the CPUs, as Linux counts it. */
final class RunQueueTime {

    private RunQueueTime() {}

    /** A launcher and its child work one after the other, so the times of the processes add up. */
    static Duration of(ProcessHandle command) {
        return Duration.ofNanos(Stream.concat(Stream.of(command), command.descendants())
                .mapToLong(RunQueueTime::readProcess)
                .sum());
    }

    /** The threads of a process wait at the same time, so only the longest wait counts. */
    private static long readProcess(ProcessHandle process) {
        try (var threads = Files.list(Path.of("/proc", String.valueOf(process.pid()), "task"))) {
            return threads.mapToLong(RunQueueTime::readThread).max().orElse(0);
        } catch (IOException | UncheckedIOException _) { // the process has ended
            return 0;
        }
    }

    private static long readThread(Path thread) {
        try {
            return Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", -1)[1]);
        } catch (IOException _) { // the thread has ended, or the kernel does not count
            return 0;
        }
    }
}

package turtlelab.common.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.common.host.ProcessIdentity.Stat;

/** This machine's processes: {@code /proc} where there is one, else Java and {@code ps}. */
public final class ProcessTable {
    public static final ProcessTable OF_HOST = new ProcessTable(ProcFs.root());

    private static final Pattern RESIDENT = Pattern.compile("\nVmRSS:\\s*(\\d+)");

    private static final Pattern TRACER = Pattern.compile("\nTracerPid:\\s*(\\d+)");

    private final Path proc;

    /** The state of a live process. Its resident memory is 0 if the host does not reveal it. */
    public record Status(long pid, boolean paused, long residentBytes, boolean traced) {}

    ProcessTable(Path proc) {
        this.proc = proc;
    }

    private boolean hasProcFs() {
        return Files.exists(proc.resolve("self/stat"));
    }

    /** The process that currently has this PID. */
    public Optional<Stat> lookup(long pid) {
        return hasProcFs() ? readProcStat(pid) : ProcessHandle.of(pid).flatMap(ProcessTable::stat);
    }

    /** The process with exactly this identity, if it is alive. */
    public Optional<Status> find(ProcessIdentity identity) {
        return lookup(identity.pid())
                .filter(stat -> stat.identity().equals(identity) && stat.isAlive())
                .flatMap(stat -> hasProcFs() ? Optional.of(readStatus(stat)) : queryPs(identity.pid()));
    }

    /** Java knows neither whether a process is paused or a zombie, nor its memory. */
    private static Optional<Status> queryPs(long pid) {
        if (HostSystem.isWindows()) { // it has neither state
            return Optional.of(new Status(pid, false, 0, false));
        }
        String[] fields;
        try {
            fields = HostQuery.run("ps", "-o", "state=", "-o", "rss=", "-p", String.valueOf(pid))
                    .split(" +", -1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return fields.length < 2 || fields[0].startsWith("Z")
                ? Optional.empty()
                : Optional.of(new Status(pid, fields[0].startsWith("T"), Long.parseLong(fields[1]) * 1024, false));
    }

    /**
     * Whether a process runs in this directory, even if it was moved; a copy does not match. A
     * starting JVM briefly changes its working directory, so its log file is checked too. True if
     * the OS does not expose either.
     */
    public boolean runsIn(long pid, Path folder, Path log) {
        if (!hasProcFs()) { // isSameFile throws for a missing file on Java 25, but returns false on later versions
            return true;
        }
        var process = proc.resolve(String.valueOf(pid));
        try {
            return Files.isSameFile(process.resolve("cwd"), folder)
                    || (Files.exists(log) && Files.isSameFile(process.resolve("fd/1"), log));
        } catch (IOException _) { // another user's process
            return true;
        }
    }

    private Optional<Stat> readProcStat(long pid) {
        return readStat(proc.resolve(String.valueOf(pid)));
    }

    private static Optional<Stat> readStat(Path folder) {
        try {
            return ProcessIdentity.parse(Files.readString(folder.resolve("stat")));
        } catch (IOException _) { // it does not exist, or has just exited
            return Optional.empty();
        }
    }

    private static Optional<Stat> stat(ProcessHandle process) {
        return process.info()
                .startInstant()
                .map(start -> new ProcessIdentity(process.pid(), start.toEpochMilli()))
                .map(identity -> new Stat(identity, process.isAlive() ? 'S' : 'Z', 1));
    }

    private Status readStatus(Stat stat) {
        long pid = stat.identity().pid();
        try {
            var status = Files.readString(proc.resolve(pid + "/status"), ISO_8859_1);
            long tracer = findNumber(TRACER, status);
            boolean isPaused = stat.isPaused(stat.isInTracingStop() ? readTracing(pid, tracer) : List.of());
            return new Status(pid, isPaused, findNumber(RESIDENT, status) * 1024, tracer != 0);
        } catch (IOException | UncheckedIOException _) { // it has just exited
            return new Status(pid, stat.isPaused(List.of()), 0, false);
        }
    }

    private List<Stat> readTracing(long pid, long tracer) throws IOException {
        var stats = new ArrayList<Stat>();
        readProcStat(tracer).ifPresent(stats::add);
        try (var threads = Files.list(proc.resolve(pid + "/task"))) {
            threads.forEach(it -> readStat(it).ifPresent(stats::add));
        }
        return stats;
    }

    private static long findNumber(Pattern field, String status) {
        var match = field.matcher(status);
        return match.find() ? Long.parseLong(match.group(1)) : 0;
    }
}

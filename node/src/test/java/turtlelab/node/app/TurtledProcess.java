package turtlelab.node.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A {@code turtled} in its own process, so that tests can kill it. */
public final class TurtledProcess implements AutoCloseable {
    private static final long SIGINT_BIT = 1 << 1;
    private static final int TRAINING_SECONDS = 360;
    private static final String LAUNCHER = Path.of("bin/turtled").toAbsolutePath().toString();
    private static final Map<String, String> DEFAULT_ENV =
            Map.of("TURTLE_AOT", "wait", "TURTLED_HEAP", "96m", "TURTLED_BRIEF", "yes");

    private static boolean isRehearsed;

    private final Process process;
    private final Path log;

    private TurtledProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    /**
     * Starts it by the launcher, with a small heap and C1 only unless the environment overrides it.
     */
    public static TurtledProcess start(
            Path log, Map<String, String> environment, List<String> flags) throws IOException {
        trainOnce();
        var command = new ArrayList<>(List.of(LAUNCHER));
        command.addAll(flags);
        var all = new HashMap<>(DEFAULT_ENV);
        all.putAll(environment);
        return launch(log, all, command);
    }

    /** The first start after a build fills the AOT cache, which takes longer than tests wait. */
    private static synchronized void trainOnce() throws IOException {
        if (isRehearsed) return;
        var log = Files.createTempFile("turtled-rehearsal", ".log");
        try (var first = launch(log, DEFAULT_ENV, List.of(LAUNCHER, "--version"))) {
            if (first.exitWithin(TRAINING_SECONDS) != 0) throw new IOException(first.output());
            isRehearsed = true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while turtled was rehearsed", e);
        } finally {
            Files.delete(log);
        }
    }

    /** Starts it by any command that runs turtled. */
    public static TurtledProcess launch(
            Path log, Map<String, String> environment, List<String> command) throws IOException {
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_"));
        builder.environment().putAll(environment);
        return new TurtledProcess(builder.start(), log);
    }

    /** SIGTERM. */
    public void stop() {
        process.destroy();
    }

    /** Ctrl-C; or the equivalent SIGTERM if the test runner ignores Ctrl-C. */
    public void interrupt() throws IOException, InterruptedException {
        var status = Path.of("/proc/" + process.pid() + "/status");
        var ignored =
                Files.exists(status)
                        && Files.readAllLines(status).stream()
                                .filter(line -> line.startsWith("SigIgn:"))
                                .mapToLong(
                                        line ->
                                                Long.parseUnsignedLong(
                                                        line.split("\\s+", -1)[1], 16))
                                .anyMatch(signals -> (signals & SIGINT_BIT) != 0);
        signal(ignored ? "TERM" : "INT");
    }

    /** SIGSTOP. */
    public void pause() throws IOException, InterruptedException {
        signal("STOP");
    }

    /** SIGCONT. */
    public void resume() throws IOException, InterruptedException {
        signal("CONT");
    }

    private void signal(String name) throws IOException, InterruptedException {
        var kill = new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid())).start();
        if (kill.waitFor() != 0) {
            throw new IOException("no process to be sent SIG" + name);
        }
    }

    /** SIGKILL. */
    public void kill() {
        process.destroyForcibly();
    }

    public boolean isRunning() {
        return process.isAlive();
    }

    /** The exit code; fails if the process is still running after this many seconds. */
    public int exitWithin(int seconds) throws InterruptedException {
        if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
            throw new AssertionError("still running after " + seconds + " s:\n" + output());
        }
        return process.exitValue();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public String output() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Override
    public void close() throws InterruptedException {
        process.destroyForcibly();
        process.waitFor(10, TimeUnit.SECONDS);
    }
}

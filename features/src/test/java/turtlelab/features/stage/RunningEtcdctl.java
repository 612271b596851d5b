package turtlelab.features.stage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import turtlelab.ctl.EtcdctlMain;
import turtlelab.join.base.StdStreams;

/**
 * A running or finished invocation of labctl's etcdctl.
 */
public final class RunningEtcdctl {

    private static final Map<String, String> V3 = Map.of("ETCDCTL_API", "3");
    private static final Duration TIMEOUT = ScenarioTimeouts.ofSeconds(20);
    private static final Duration RESPONSE_TIMEOUT = ScenarioTimeouts.ofSeconds(5);

    /**
 * A JVM may be slow to start on a busy host.
 */
    private static final String LONG_TIMEOUT = "--command-timeout=20s";

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final CompletableFuture<Integer> end = new CompletableFuture<>();
    private Runnable interrupt = () -> {};
    private Runnable death = () -> {};

    private RunningEtcdctl() {}

    /** Runs in this process. */
    public static RunningEtcdctl inProcess(List<String> connectionFlags, String... args) {
        var runningEtcdctl = new RunningEtcdctl();
        var out = new PrintStream(runningEtcdctl.output, true, UTF_8);
        var streams = new StdStreams(InputStream.nullInputStream(), out, out);
        var all = all(connectionFlags, args);
        var thread =
                Thread.ofVirtual()
                        .name("typed")
                        .start(() -> runningEtcdctl.end.complete(EtcdctlMain.run(all, streams, V3)));
        runningEtcdctl.interrupt = thread::interrupt;
        runningEtcdctl.death = thread::interrupt;
        return runningEtcdctl;
    }

    /**
 * Runs in a separate process, which can be killed without cleanup.
 */
    public static RunningEtcdctl forked(List<String> connectionFlags, String... args) {
        var runningEtcdctl = new RunningEtcdctl();
        var program = BuiltPrograms.program("labctl/bin/etcdctl");
        var builder =
                new ProcessBuilder(
                        all(
                                Stream.concat(
                                                Stream.of(program.toString(), LONG_TIMEOUT),
                                                connectionFlags.stream())
                                        .toList(),
                                args));
        builder.environment().putAll(V3);
        try {
            var process = builder.redirectErrorStream(true).start();
            Thread.ofVirtual().name("typed").start(() -> runningEtcdctl.captureOutput(process));
            runningEtcdctl.interrupt = process::destroy;
            runningEtcdctl.death = process::destroyForcibly;
            return runningEtcdctl;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> all(List<String> first, String... args) {
        var all = new ArrayList<>(first);
        all.add("--command-timeout=" + RESPONSE_TIMEOUT.toSeconds() + "s");
        all.addAll(List.of(args));
        return all;
    }

    private void captureOutput(Process process) {
        try {
            process.getInputStream().transferTo(output);
            end.complete(process.waitFor());
        } catch (IOException e) { // killed while writing
            end.completeExceptionally(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            end.completeExceptionally(e);
        }
    }

    /** All that it has written so far. */
    public String output() {
        return output.toString(UTF_8);
    }

    /**
 * Waits for it to exit; returns its output if it succeeded.
 */
    public Optional<String> result() {
        return exitCode() == 0 ? Optional.of(output()) : Optional.empty();
    }

    /**
 * Stops it gracefully, so that it releases what it holds.
 */
    public void stop() {
        interrupt.run();
        exitCode();
    }

    /**
 * Kills it.
 */
    public void kill() {
        death.run();
    }

    private int exitCode() {
        try {
            return end.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            throw new AssertionError("it goes on and on: " + output());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }
}

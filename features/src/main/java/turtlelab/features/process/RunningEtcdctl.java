package turtlelab.features.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import turtlelab.common.base.StdStreams;
import turtlelab.common.base.TestTimeouts;
import turtlelab.etcdctl.EtcdctlMain;
import turtlelab.features.base.Waits;
import turtlelab.labctl.lab.Signal;

/** A running or finished invocation of labctl's etcdctl. */
public final class RunningEtcdctl {

    private static final Map<String, String> V3 = Map.of("ETCDCTL_API", "3");
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(20);
    private static final Duration RESPONSE_TIMEOUT = TestTimeouts.ofSeconds(5);

    private final Supplier<String> output;
    private final Function<Duration, OptionalInt> awaitExit;
    private final Consumer<Signal> signal;
    private boolean isStopped;

    private RunningEtcdctl(
            Supplier<String> output, Function<Duration, OptionalInt> awaitExit, Consumer<Signal> signal) {
        this.output = output;
        this.awaitExit = awaitExit;
        this.signal = signal;
    }

    /** Runs in this process. */
    public static RunningEtcdctl inProcess(List<String> connectionFlags, String... args) {
        var output = new OutputTail();
        var out = new PrintStream(output, true, UTF_8);
        var streams = new StdStreams(InputStream.nullInputStream(), out, out);
        var run = new FutureTask<>(() -> EtcdctlMain.run(all(connectionFlags, args), streams, V3));
        var thread = Thread.ofVirtual().name("etcdctl").start(run);
        return new RunningEtcdctl(
                output::text,
                limit -> {
                    Waits.run(() -> thread.join(limit));
                    return run.isDone() ? OptionalInt.of(run.resultNow()) : OptionalInt.empty();
                },
                _ -> thread.interrupt());
    }

    /** Runs in a separate process, which can be killed without cleanup. */
    public static RunningEtcdctl forked(List<String> connectionFlags, String... args) {
        var all = all(connectionFlags, args);
        all.addFirst("ctl");
        var process = ProcessGroup.labctl(all, V3);
        return new RunningEtcdctl(process::output, process::await, process::signal);
    }

    private static List<String> all(List<String> first, String... args) {
        var all = new ArrayList<>(first);
        all.add("--dial-timeout=" + RESPONSE_TIMEOUT.toSeconds() + "s");
        all.add("--command-timeout=" + RESPONSE_TIMEOUT.toSeconds() + "s");
        all.addAll(List.of(args));
        return all;
    }

    /** What it has written so far. */
    public String output() {
        return output.get();
    }

    /** Whether it has exited, for whatever reason. */
    public boolean hasExited() {
        return awaitExit.apply(Duration.ZERO).isPresent();
    }

    /** Waits for it to exit; returns its output if it succeeded. */
    public Optional<String> result() {
        int exitCode =
                awaitExit.apply(TIMEOUT).orElseThrow(() -> new AssertionError("etcdctl did not exit: " + output()));
        return exitCode == 0 ? Optional.of(output()) : Optional.empty();
    }

    /** Stops it gracefully, so that it releases what it holds. */
    public void stop() {
        isStopped = true;
        signal.accept(Signal.TERM);
        var _ = result();
    }

    public void kill() {
        isStopped = true;
        signal.accept(Signal.KILL);
    }

    /** Whether a step has stopped or killed it. */
    public boolean isStopped() {
        return isStopped;
    }
}

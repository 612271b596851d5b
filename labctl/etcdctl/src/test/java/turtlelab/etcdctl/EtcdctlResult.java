package turtlelab.etcdctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import turtlelab.common.base.StdStreams;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.RealComponents;

/** The result of an etcdctl run. */
public record EtcdctlResult(int exitCode, String out, String err) {

    /** Longer than any compared command takes. */
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(90);

    /** Runs ours, in this process. */
    public static EtcdctlResult ours(Map<String, String> environment, String input, List<String> args) {
        return ours(environment, input, args, UTF_8);
    }

    /** The same, its output read in this charset: ISO 8859-1 keeps every byte. */
    public static EtcdctlResult ours(
            Map<String, String> environment, String input, List<String> args, Charset charset) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var streams = new StdStreams(
                new ByteArrayInputStream(input.getBytes(UTF_8)),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8));
        var exit = new CompletableFuture<Integer>();
        var thread = Thread.ofVirtual().start(() -> exit.complete(EtcdctlMain.run(args, streams, environment)));
        endIn(TIMEOUT, thread);
        return new EtcdctlResult(exit.join(), out.toString(charset), err.toString(UTF_8));
    }

    private static void endIn(Duration limit, Thread thread) {
        try {
            if (!thread.join(limit)) {
                thread.interrupt();
                if (!thread.join(limit)) throw new AssertionError("Ctrl-C does not end etcdctl");
            }
        } catch (InterruptedException _) {
            thread.interrupt();
            Thread.currentThread().interrupt();
        }
    }

    public static EtcdctlResult ours(Map<String, String> environment, String... args) {
        return ours(environment, "", List.of(args));
    }

    /** Runs Debian's. */
    public static EtcdctlResult debians(Map<String, String> environment, String input, List<String> args)
            throws InterruptedException {
        return debians(environment, input, args, UTF_8);
    }

    /** The same, its output read in this charset. */
    public static EtcdctlResult debians(
            Map<String, String> environment, String input, List<String> args, Charset charset)
            throws InterruptedException {
        return of(RealComponents.etcdctl(), environment, input, args, charset);
    }

    /** Runs this program. */
    public static EtcdctlResult of(
            String program, Map<String, String> environment, String input, List<String> args, Charset charset)
            throws InterruptedException {
        var command = new ArrayList<>(List.of(program));
        command.addAll(args);
        var builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(it -> it.startsWith("ETCDCTL_"));
        builder.environment().putAll(environment);
        try {
            var process = builder.start();
            Thread.ofVirtual().start(() -> endIn(TIMEOUT, process));
            try (var in = process.getOutputStream()) {
                in.write(input.getBytes(UTF_8));
            } catch (IOException _) { // it does not read its input
            }
            var err = new StringBuilder();
            var reader = Thread.ofVirtual().start(() -> err.append(text(process.getErrorStream())));
            var out = new String(process.getInputStream().readAllBytes(), charset);
            reader.join();
            return new EtcdctlResult(process.waitFor(), out, err.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void endIn(Duration limit, Process process) {
        try {
            if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) process.destroyForcibly();
        } catch (InterruptedException _) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private static String text(InputStream in) {
        try {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package turtlelab.system.etcdctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import turtlelab.common.base.StdStreams;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.RealComponents;
import turtlelab.etcdctl.EtcdctlMain;
import turtlelab.etcdctl.EtcdctlResult;

/**
 * An etcdctl run that lasts until it has printed a given number of lines on stdout and stderr. Then
 * its input is closed, and it is stopped if it does not exit. Output and exit code must match
 * upstream's; a stopped run has the code {@link #STOPPED}.
 */
final class StreamingRun {

    static final int STOPPED = -1;

    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(30);

    private final CapturedOutput out;
    private final CapturedOutput err;
    private final CountDownLatch enough;

    private StreamingRun(int lines) {
        this.enough = new CountDownLatch(lines);
        this.out = new CapturedOutput(enough);
        this.err = new CapturedOutput(enough);
    }

    /** A stream that counts lines, except the logs of upstream's client library. */
    private static final class CapturedOutput extends OutputStream {
        private final ByteArrayOutputStream all = new ByteArrayOutputStream();
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private final CountDownLatch enough;

        private CapturedOutput(CountDownLatch enough) {
            this.enough = enough;
        }

        @Override
        public synchronized void write(int next) {
            line.write(next);
            if (next != '\n') return;
            if (!line.toString(UTF_8).startsWith("{\"level\":\"warn\"")) {
                all.writeBytes(line.toByteArray());
                enough.countDown();
            }
            line.reset();
        }

        synchronized String text() {
            return all.toString(UTF_8) + line.toString(UTF_8);
        }
    }

    /** An input that supplies a text, then blocks until released. */
    private static final class BlockingInput extends InputStream {
        private final byte[] text;
        private final CountDownLatch end = new CountDownLatch(1);
        private int at;

        private BlockingInput(String text) {
            this.text = text.getBytes(UTF_8);
        }

        @Override
        public int read() throws IOException {
            if (at < text.length) return text[at++];
            try {
                end.await();
                return -1;
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int next = read();
            if (next < 0) return -1;
            into[offset] = (byte) next;
            return 1;
        }
    }

    private boolean isEnough() throws InterruptedException {
        return enough.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private EtcdctlResult result(int exitCode) {
        return new EtcdctlResult(exitCode, out.text(), err.text());
    }

    /** Runs ours, in this process. */
    static EtcdctlResult ours(int lines, Map<String, String> environment, String input, List<String> args)
            throws InterruptedException {
        var run = new StreamingRun(lines);
        var in = new BlockingInput(input);
        var streams = new StdStreams(in, new PrintStream(run.out, true, UTF_8), new PrintStream(run.err, true, UTF_8));
        var exit = new CompletableFuture<Integer>();
        var thread = Thread.ofVirtual().start(() -> exit.complete(EtcdctlMain.run(args, streams, environment)));
        try {
            awaitEither(run, exit, args);
            in.end.countDown();
            if (thread.join(exitTimeout(lines, input))) return run.result(exit.join());
        } finally {
            in.end.countDown();
            thread.interrupt();
            thread.join(TIMEOUT);
        }
        return run.result(STOPPED);
    }

    /** Runs Debian's. */
    static EtcdctlResult debians(int lines, Map<String, String> environment, String input, List<String> args)
            throws InterruptedException, IOException {
        var run = new StreamingRun(lines);
        var command = new ArrayList<>(List.of(RealComponents.etcdctl()));
        command.addAll(args);
        var builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(it -> it.startsWith("ETCDCTL_"));
        builder.environment().putAll(environment);
        var process = builder.start();
        var readers = List.of(copy(process.getInputStream(), run.out), copy(process.getErrorStream(), run.err));
        boolean ended;
        try {
            try (var in = process.getOutputStream()) {
                in.write(input.getBytes(UTF_8));
                in.flush();
                awaitEither(run, process.onExit(), args);
            }
            ended = process.waitFor(exitTimeout(lines, input).toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            stop(process);
            for (var reader : readers) reader.join(TIMEOUT);
        }
        return run.result(ended ? process.exitValue() : STOPPED);
    }

    /** Stops the process and its descendants, which would otherwise keep its streams open. */
    private static void stop(Process process) throws InterruptedException {
        if (process.isAlive()) { // otherwise its output may not have been read yet
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }

    /** The upstream etcdctl processes that this JVM started and that still run. */
    static List<String> leftBehind() {
        return ProcessHandle.current()
                .descendants()
                .map(it -> it.info().commandLine().orElse(""))
                .filter(it -> it.startsWith(RealComponents.etcdctl()))
                .toList();
    }

    /** How long to wait for an exit, which only interactive and finite commands reach unaided. */
    private static Duration exitTimeout(int lines, String input) {
        return lines == 0 || !input.isEmpty() ? TIMEOUT : Duration.ofMillis(50);
    }

    private static void awaitEither(StreamingRun run, CompletableFuture<?> end, List<String> args)
            throws InterruptedException {
        var _ = end.whenComplete((_, _) -> {
            while (run.enough.getCount() > 0) run.enough.countDown();
        });
        if (!run.isEnough()) {
            throw new AssertionError(args + " say too little: " + run.out.text() + run.err.text());
        }
    }

    private static Thread copy(InputStream from, OutputStream to) {
        return Thread.ofVirtual().start(() -> {
            try (from) {
                from.transferTo(to);
            } catch (IOException _) { // it is gone
                return;
            }
        });
    }
}

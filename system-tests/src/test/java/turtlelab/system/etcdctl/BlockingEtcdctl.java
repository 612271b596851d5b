package turtlelab.system.etcdctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import turtlelab.common.base.StdStreams;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.RealComponents;
import turtlelab.etcdctl.EtcdctlMain;

/** An etcdctl command that runs until it is stopped, and its output so far. */
final class BlockingEtcdctl implements AutoCloseable {

    private static final Map<String, String> V3 = Map.of("ETCDCTL_API", "3");
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(30);

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Stopper stopper;

    private interface Stopper {
        void end() throws InterruptedException;
    }

    /** An etcdctl: Debian's or ours. */
    interface Program {
        BlockingEtcdctl start(String url, String... args) throws IOException;
    }

    private BlockingEtcdctl(InputStream out, Stopper stopper) {
        this.stopper = stopper;
        Thread.ofVirtual().start(() -> read(out));
    }

    static BlockingEtcdctl ours(String url, String... args) throws IOException {
        var out = new PipedOutputStream();
        var in = new PipedInputStream(out);
        var print = new PrintStream(out, true, UTF_8);
        var streams = new StdStreams(InputStream.nullInputStream(), print, print);
        var all = args(url, args);
        var thread = Thread.ofVirtual().start(() -> EtcdctlMain.run(all, streams, V3));
        return new BlockingEtcdctl(in, () -> {
            thread.interrupt();
            thread.join(TIMEOUT);
        });
    }

    static BlockingEtcdctl debians(String url, String... args) throws IOException {
        var command = new ArrayList<>(List.of(RealComponents.etcdctl()));
        command.addAll(args(url, args));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(V3);
        var process = builder.start();
        return new BlockingEtcdctl(process.getInputStream(), () -> {
            process.destroy();
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        });
    }

    private static List<String> args(String url, String... args) {
        var all = new ArrayList<>(List.of("--endpoints", url, "--dial-timeout", TIMEOUT.toSeconds() + "s"));
        all.addAll(List.of(args));
        return all;
    }

    private void read(InputStream out) {
        try (var reader = new BufferedReader(new InputStreamReader(out, UTF_8))) {
            for (var line = reader.readLine(); line != null; line = reader.readLine()) {
                lines.add(line.replaceAll("/[0-9a-f]{10,16}$", "/LEASE"));
            }
        } catch (IOException _) { // its writer is gone
            return;
        }
    }

    /** Waits for this many output lines and returns them with lease IDs masked. */
    List<String> awaitLines(int count) {
        return eventually(
                "etcdctl has printed " + count + " lines", () -> List.copyOf(lines), it -> it.size() >= count);
    }

    /** Stops the command as a signal would. */
    @Override
    public void close() throws InterruptedException {
        stopper.end();
    }
}

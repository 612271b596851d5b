package turtlelab.system.transcript;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import turtlelab.common.base.TestTimeouts;

/**
 * A shell in an unprivileged network namespace that has all addresses of the walkthroughs. Closing it, or
 * a command timeout, kills everything started in it.
 */
final class IsolatedShell implements AutoCloseable {

    private static final List<String> UNSHARE =
            List.of("unshare", "--map-root-user", "--net", "--pid", "--fork", "--kill-child");
    private static final List<String> SHELL = List.of("bash", "--noprofile", "--norc");
    private static final String END = "--- end of the answer, exit code ";

    private final Process shell;
    private final Writer typed;
    private final BufferedReader output;
    private final Duration timeout;

    /** A command's output and exit code; the code is empty if the shell exited too. */
    record Result(String text, OptionalInt code) {

        boolean succeeded() {
            return code.orElse(1) == 0;
        }

        @Override
        public String toString() {
            if (code.isEmpty()) return text + "[the shell has ended]\n";
            return succeeded() ? text : text + "[" + code.getAsInt() + "]\n";
        }
    }

    private IsolatedShell(Process shell, Duration timeout) {
        this.shell = shell;
        this.timeout = timeout;
        this.typed = shell.outputWriter(UTF_8);
        this.output = new BufferedReader(new InputStreamReader(shell.getInputStream(), UTF_8));
    }

    /** Whether this host allows unprivileged network namespaces. */
    static boolean isSupported() {
        try {
            var trial = isolated("ip", "link", "set", "lo", "up").start();
            trial.getInputStream().readAllBytes();
            return trial.waitFor(TestTimeouts.seconds(10), TimeUnit.SECONDS) && trial.exitValue() == 0;
        } catch (IOException _) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Opens one.
     *
     * @param timeout for each command
     */
    static IsolatedShell open(Path folder, Map<String, String> environment, Duration timeout) throws IOException {
        var builder = isolated(SHELL.toArray(String[]::new)).directory(folder.toFile());
        builder.environment().keySet().removeIf(it -> it.startsWith("ETCD"));
        builder.environment().putAll(environment);
        return new IsolatedShell(builder.start(), timeout);
    }

    /**
     * Opens one in the project directory, with its own PID namespace and only this environment. It
     * reports leftover processes on exit.
     *
     * @param timeout for each command
     */
    static IsolatedShell strict(Path project, Map<String, String> environment, Duration timeout) throws IOException {
        var words = new ArrayList<>(List.of(project.resolve(".ci/lib/isolate").toString()));
        words.addAll(SHELL);
        var builder = new ProcessBuilder(words).directory(project.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        return new IsolatedShell(builder.redirectErrorStream(true).start(), timeout);
    }

    /**
     * Opens one without namespaces, for a host that has none. The caller must stop the daemons that it starts.
     *
     * @param timeout for each command
     */
    static IsolatedShell withoutNamespaces(Path folder, Duration timeout) throws IOException {
        var builder = new ProcessBuilder("sh").directory(folder.toFile());
        return new IsolatedShell(builder.redirectErrorStream(true).start(), timeout);
    }

    private static ProcessBuilder isolated(String... command) {
        var words = new ArrayList<>(UNSHARE);
        words.addAll(List.of(command));
        return new ProcessBuilder(words).redirectErrorStream(true);
    }

    /** Runs a command to completion. */
    Result run(String command) throws IOException {
        return resultOf(command + "\necho \"" + END + "$?\"\n");
    }

    /** Exits the shell and returns its report of leftovers, which is empty if there are none. */
    String exit() throws IOException {
        return resultOf("exit 0\n").text();
    }

    private Result resultOf(String words) throws IOException {
        var timeout = Thread.ofVirtual().start(this::killOnTimeout);
        try {
            typed.write(words);
            typed.flush();
            return read();
        } finally {
            timeout.interrupt();
        }
    }

    private void killOnTimeout() {
        try {
            shell.waitFor(timeout.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) { // the command finished in time
            return;
        }
        var commands = shell.descendants().toList(); // without a PID namespace, they would keep the output open
        shell.toHandle().destroyForcibly(); // Process would also close the output, which is still being read
        commands.forEach(ProcessHandle::destroyForcibly);
    }

    private Result read() throws IOException {
        var answer = new StringBuilder();
        for (var line = output.readLine(); line != null; line = output.readLine()) {
            int end = line.indexOf(END);
            if (end >= 0) {
                var code = Integer.parseInt(line.substring(end + END.length()));
                var last = end == 0 ? "" : line.substring(0, end) + "\n";
                return new Result(answer + last, OptionalInt.of(code));
            }
            answer.append(line).append('\n');
        }
        return new Result(answer.toString(), OptionalInt.empty());
    }

    @Override
    public void close() throws IOException {
        shell.destroyForcibly();
        output.close();
    }
}

package turtlelab.features.transcript;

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

/**
 * A shell in an unprivileged network namespace that has all addresses of the seeds. Closing it, or a command timeout, kills everything started in it.
 */
final class Terminal implements AutoCloseable {

    private static final List<String> ALONE =
            List.of("unshare", "--map-root-user", "--net", "--pid", "--fork", "--kill-child");
    private static final List<String> SHELL = List.of("bash", "--noprofile", "--norc");
    private static final String END = "--- end of the answer, exit code ";

    private final Process shell;
    private final Writer typed;
    private final BufferedReader said;
    private final Duration limit;

    /**
 * A command's output and exit code; the code is empty if the shell exited too.
 */
    record Answer(String text, OptionalInt code) {

        boolean isGood() {
            return code.orElse(1) == 0;
        }

        @Override
        public String toString() {
            if (code.isEmpty()) return text + "[the shell has ended]\n";
            return isGood() ? text : text + "[" + code.getAsInt() + "]\n";
        }
    }

    private Terminal(Process shell, Duration limit) {
        this.shell = shell;
        this.limit = limit;
        this.typed = shell.outputWriter(UTF_8);
        this.said = new BufferedReader(new InputStreamReader(shell.getInputStream(), UTF_8));
    }

    /**
 * Whether this host allows unprivileged network namespaces.
 */
    static boolean isPossible() {
        try {
            var trial = alone("ip", "link", "set", "lo", "up").start();
            trial.getInputStream().readAllBytes();
            return trial.waitFor(10, TimeUnit.SECONDS) && trial.exitValue() == 0;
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
     * @param limit for each command
     */
    static Terminal open(Path folder, Map<String, String> environment, Duration limit)
            throws IOException {
        var builder = alone(SHELL.toArray(String[]::new)).directory(folder.toFile());
        builder.environment().keySet().removeIf(it -> it.startsWith("ETCD"));
        builder.environment().putAll(environment);
        return new Terminal(builder.start(), limit);
    }

    /**
 * Opens one in the project directory, with its own PID namespace and only this environment. It reports leftover processes on exit.
 * @param limit for each command
 */
    static Terminal strict(Path project, Map<String, String> environment, Duration limit)
            throws IOException {
        var words = new ArrayList<>(List.of(project.resolve(".ci/alone").toString()));
        words.addAll(SHELL);
        var builder = new ProcessBuilder(words).directory(project.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        return new Terminal(builder.redirectErrorStream(true).start(), limit);
    }

    private static ProcessBuilder alone(String... command) {
        var words = new ArrayList<>(ALONE);
        words.addAll(List.of(command));
        return new ProcessBuilder(words).redirectErrorStream(true);
    }

    /**
 * Runs a command to completion.
 */
    Answer type(String command) throws IOException {
        return answerTo(command + "\necho \"" + END + "$?\"\n");
    }

    /**
 * Exits the shell and returns its report of leftovers, which is empty if there are none.
 */
    String leave() throws IOException {
        return answerTo("exit 0\n").text();
    }

    private Answer answerTo(String words) throws IOException {
        var patience = Thread.ofVirtual().start(this::endWhenItIsLate);
        try {
            typed.write(words);
            typed.flush();
            return read();
        } finally {
            patience.interrupt();
        }
    }

    private void endWhenItIsLate() {
        try {
            shell.waitFor(limit.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) { // the command finished in time
            return;
        }
        shell.destroyForcibly();
    }

    private Answer read() throws IOException {
        var answer = new StringBuilder();
        for (var line = said.readLine(); line != null; line = said.readLine()) {
            int end = line.indexOf(END);
            if (end >= 0) {
                var code = Integer.parseInt(line.substring(end + END.length()));
                var last = end == 0 ? "" : line.substring(0, end) + "\n";
                return new Answer(answer + last, OptionalInt.of(code));
            }
            answer.append(line).append('\n');
        }
        return new Answer(answer.toString(), OptionalInt.empty());
    }

    @Override
    public void close() throws IOException {
        shell.destroyForcibly();
        said.close();
    }
}

package turtlelab.system.operator;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.common.base.TestTimeouts;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;

/**
 * The files that a mishap has made inaccessible. Root is bound by owners and modes only without its capabilities to
 * override them, so a test that runs as root drops those for labctl and for the nodes that it starts.
 */
final class AccessDenials {
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    private final Consumer<String> transcript;
    private final List<Path> denied = new ArrayList<>();

    AccessDenials(Consumer<String> transcript) {
        this.transcript = transcript;
    }

    /** The prefix of a command that is to be bound by the denials; empty if every process of the test is. */
    String prefix() {
        return IS_ROOT && !denied.isEmpty() ? "setpriv --bounding-set=-dac_override,-dac_read_search,-fowner " : "";
    }

    /** Gives the file to another user if the test may, or else takes all its permissions. */
    void deny(Path file, boolean changesOwner) {
        if (Files.exists(file)) {
            denied.add(file);
            run(
                    IS_ROOT && changesOwner ? "chown -R nobody \"$0\" && chmod -R go-rwx \"$0\"" : "chmod 000 \"$0\"",
                    file);
        }
    }

    /** Does what the advice says, for a file that it has named. */
    void allow(Path file) {
        run("chown -R \"$(id -u)\" \"$0\" && chmod -R u+rwX \"$0\"", file);
        denied.removeIf(it -> it.startsWith(file));
    }

    void allowAll() {
        List.copyOf(denied).stream().filter(Files::exists).forEach(this::allow);
        denied.clear();
    }

    private void run(String script, Path file) {
        transcript.accept("$ " + script.replace("\"$0\"", file.toString()));
        new LocalShell(TestTimeouts.ofSeconds(60)).expect(ShellCommand.of("sh", "-c", script, file.toString()));
    }
}

package turtlelab.drivers.netns;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;

/**
 * A network namespace as {@code ip} sees it.
 *
 * @param name empty for the one that labctl runs in
 */
record NetworkNamespace(String name) {

    private static final Shell SHELL = new LocalShell(Duration.ofSeconds(10));

    static NetworkNamespace named(String name) {
        return new NetworkNamespace(name);
    }

    static NetworkNamespace ofThisProcess() {
        return new NetworkNamespace("");
    }

    private boolean exists() {
        return name.isEmpty() || Files.exists(Path.of("/run/netns", name));
    }

    void add() {
        SHELL.expect(ShellCommand.of("ip", "netns", "add", name));
    }

    /** Kills its processes and deletes it with its links. */
    void remove() {
        if (!exists()) {
            return;
        }
        var pids = SHELL.run(ShellCommand.of("ip", "netns", "pids", name)).out();
        pids.lines().forEach(pid -> SHELL.run(ShellCommand.of("/bin/sh", "-c", "kill -KILL " + pid)));
        SHELL.expect(ShellCommand.of("ip", "netns", "del", name));
    }

    /** Whether the link exists and has the address, which is assigned as the last setup step. */
    boolean has(String link, String address) {
        return exists()
                && SHELL.run(ipCommand("-o", "-4", "addr", "show", "dev", link))
                        .out()
                        .contains(" inet " + address + "/");
    }

    /** Runs {@code ip} in this namespace. */
    void ip(String... args) {
        SHELL.expect(ipCommand(args));
    }

    /** Runs {@code ip} and ignores failure, which means that there was nothing to do. */
    void tryIp(String... args) {
        SHELL.run(ipCommand(args));
    }

    private ShellCommand ipCommand(String... args) {
        var all = new ArrayList<>(name.isEmpty() ? List.of("ip") : List.of("ip", "-n", name));
        all.addAll(List.of(args));
        return ShellCommand.of(all);
    }
}

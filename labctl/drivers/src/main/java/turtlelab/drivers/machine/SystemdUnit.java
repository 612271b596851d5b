package turtlelab.drivers.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import turtlelab.common.host.ProcessIdentity;
import turtlelab.drivers.api.NodeLocation;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.NodeState;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.NodePath;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;

/**
 * The systemd unit of the daemon on a node's machine, which only labctl starts.
 *
 * @param state the lab's state directory, for start-up logs
 * @param name {@code turtled} or {@code etcd}, which also names its user and its folders
 */
public record SystemdUnit(Path state, String name) {
    private static final String TURTLED = "turtled";
    private static final String ETCD = "etcd";

    /** Read by the unit at start-up, before the administrator's settings. */
    private static final String ENVIRONMENT = "lab.env";

    private static final String PROBE_SCRIPT = "pid=$(systemctl show --property=MainPID --value %s)"
            + " && cat /proc/$pid/stat && grep VmRSS: /proc/$pid/status"
            + " && tracer=$(grep '^TracerPid:.[1-9]' /proc/$pid/status)"
            + " && cat /proc/${tracer#*:?}/stat /proc/$pid/task/*/stat";

    private static final int NO_SUCH_UNIT = 5;
    private static final int NO_STAMP = 9;
    private static final int OTHER_DATA = 10;

    /** The unit of turtled. */
    public SystemdUnit(Path state) {
        this(state, TURTLED);
    }

    public boolean isEtcd() {
        return name.equals(ETCD);
    }

    private NodePath settings() {
        return new NodePath("/etc/" + name);
    }

    private NodePath stamp() {
        return settings().resolve("provisioned");
    }

    /** The location of a node on the machine with this address. */
    public NodeLocation location(String address) {
        return new NodeLocation(
                address,
                List.of("localhost"),
                settings().resolve(name + ".conf"),
                new NodePath("/var/lib/" + name),
                new NodePath("/var/log/journal"),
                stamp());
    }

    /**
     * Starts the unit. Returns when the daemon listens or after one minute, without checking
     * cluster health. The output, including any failure, is appended to {@code NODE.log} in the
     * lab's state directory.
     *
     * @throws LabException if the unit is missing, or with the diagnosis if it does not start
     */
    public void launch(NodeSpec node, Shell shell, ShellCommand daemon) {
        var other = isEtcd() ? TURTLED : ETCD;
        var start = "[ ! -e /etc/%5$s/provisioned ] || [ ! -e /var/lib/%5$s/member ] || exit %6$d;"
                + " { [ -d %2$s ] || mkdir %2$s; } && printf %%s %4$s >%2$s/%3$s || exit;"
                + " timeout 60 systemctl start %1$s; end=$?; [ $end -ne 0 ] || { echo %1$s: started; exit; };"
                + " systemctl status --no-pager --lines=20 %1$s; [ $end -eq 124 ] || exit $end";
        var environment = ShellCommand.of(daemon.environmentLines()).commandLine();
        var script = start.formatted(name, settings(), ENVIRONMENT, environment, other, OTHER_DATA);
        var output = shell.run(ShellCommand.of("/bin/sh", "-c", script));
        append(startLog(node), output);
        if (output.exitCode() == OTHER_DATA) {
            throw LabException.refused(("%s has the data of %s, which %s cannot use: save a snapshot,"
                            + " run `labctl down`, and create the lab again with `labctl up --from FILE`")
                    .formatted(node.name(), other, name));
        }
        if (output.exitCode() == NO_SUCH_UNIT && !isEtcd()) {
            throw LabException.unavailable(("the machine %s has no turtled: its image was made without it;"
                            + " run bootstrap/install.sh there, or `labctl down` and `up`")
                    .formatted(node.name()));
        }
        if (!output.succeeded()) {
            throw startFailure(node, output, MachineDiagnosis.of(shell));
        }
    }

    /** The unit's status on stdout repeats the journal, but errors on stderr may be in no log. */
    private static LabException startFailure(NodeSpec node, ShellOutput output, MachineDiagnosis diagnosis) {
        var details = output.err() + (diagnosis.isEmpty() ? output.out() : "");
        var message = diagnosis.explain(node.name() + " did not start") + System.lineSeparator() + details.indent(2);
        return new UnitStartException(message.strip());
    }

    private static void append(Path file, ShellOutput output) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, output.out() + output.err(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes a node's start-up log. */
    public void deleteLog(NodeSpec node) {
        try {
            Files.deleteIfExists(startLog(node));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path startLog(NodeSpec node) {
        return state.resolve(node.name() + ".log");
    }

    /** Syncs the programs, settings and certificates, and none of the daemon's data. */
    public void syncInstallation(Shell shell) {
        var script = "find /etc/$0 /opt/$0 /usr/bin/$0* ! -type l -exec sync {} +";
        shell.run(ShellCommand.of("/bin/sh", "-c", script, name));
    }

    /** The daemon, if running. */
    public Optional<NodeProcess> process(Shell shell) {
        return parse(shell.run(ShellCommand.of("/bin/sh", "-c", PROBE_SCRIPT.formatted(name)))
                .out());
    }

    /** Whether the machine is provisioned and its daemon is running. */
    NodeState nodeState(Shell shell) {
        var probe = "[ -e %s ] || exit %d; %s".formatted(stamp(), NO_STAMP, PROBE_SCRIPT.formatted(name));
        var output = shell.run(ShellCommand.of("/bin/sh", "-c", probe));
        return new NodeState(output.exitCode() != NO_STAMP, parse(output.out()));
    }

    /**
     * Parses the daemon's {@code /proc/PID/stat} line and its VmRSS line. If it is traced, the stat lines of the tracer
     * and of its own threads follow.
     */
    public static Optional<NodeProcess> parse(String probe) {
        var lines = probe.lines().toList();
        if (lines.size() < 2) {
            return Optional.empty(); // MainPID is 0, or the process has just exited
        }
        long resident = Long.parseLong(lines.get(1).replaceAll("[^0-9]", "")) * 1024;
        var tracing = lines.stream()
                .skip(2)
                .flatMap(it -> ProcessIdentity.parse(it).stream())
                .toList();
        return ProcessIdentity.parse(lines.getFirst())
                .filter(ProcessIdentity.Stat::isAlive)
                .map(it -> new NodeProcess(it.identity().pid(), it.isPaused(tracing), resident, !tracing.isEmpty()));
    }

    /**
     * The settings that the daemon was started with, or would start with, as {@code KEY=value}
     * lines. Its environment comes last, since it overrides the file.
     */
    public String effectiveSettings(Shell shell) {
        var read = "cat /run/%1$s/%1$s.conf || cat /etc/%1$s/%1$s.conf; echo; pid=$(systemctl show"
                + " --property=MainPID --value %1$s); tr '\\0' '\\n' </proc/$pid/environ | grep ^ETCD_";
        return shell.run(ShellCommand.of("/bin/sh", "-c", read.formatted(name))).out();
    }

    /** The command that writes the last lines of its log. */
    public ShellCommand log(int lines, boolean follow) {
        var read = "journalctl --unit=%s --output=cat --no-pager --lines=%d".formatted(name, lines);
        return ShellCommand.of("/bin/sh", "-c", follow ? read + " --follow" : read);
    }
}

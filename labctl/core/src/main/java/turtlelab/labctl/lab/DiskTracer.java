package turtlelab.labctl.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import turtlelab.common.labcontrol.NodeFaults;
import turtlelab.common.text.Printable;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;
import turtlelab.drivers.local.LocalDriver;

/**
 * The strace that injects disk faults into one etcd node, on this host or on the node's machine. It selects system
 * calls and not paths, since strace matches only whole paths and etcd keeps creating files. etcd makes these calls on
 * its data files, and uses {@code write} for its log and its sockets.
 */
public record DiskTracer(LiveLab lab, NodeSpec node) {

    private static final String SCRIPT = "disk-tracer.sh";
    private static final int NO_STRACE = 10;
    private static final int OTHER_TRACER = 11;
    private static final String SYNCS = "fsync,fdatasync";
    private static final String WRITES = "pwrite64,fallocate";
    private static final String TRACEABLE = "traceable.";

    /**
     * With -D, strace calls PR_SET_PTRACER_ANY and becomes the program, which keeps that permission and the PID. With
     * -b, its tracer ends at the next exec. Where tracing is blocked altogether, the node must still start.
     */
    private static final String ALLOW_TRACING = """
            strace -o /dev/null -e trace=none /bin/sh -c : 2>/dev/null || exec "$@"
            exec strace -D -b execve -qq -o /dev/null -e trace=none /bin/sh -c 'exec "$@"' sh "$@"
            """;

    /** Returns once the node's process, if it runs, has exactly these disk faults. Repeating it changes nothing. */
    public void apply(NodeFaults faults) {
        lab.process(node).ifPresent(it -> run(it, optionsFor(faults)));
    }

    /** Ends labctl's tracer of this process, if there is one. A thread that it delays cannot even exit until then. */
    public void detach(NodeProcess process) {
        run(process, List.of());
    }

    /** The options of strace for these faults; none for a healthy disk. */
    static List<String> optionsFor(NodeFaults faults) {
        var onSync = "";
        if (faults.syncFails() || faults.full()) {
            onSync = faults.syncFails() ? ":error=EIO" : ":error=ENOSPC";
        }
        if (faults.syncMillis() > 0) {
            // A call that is to fail would return ENOSYS if the tracer ended during a delay before it.
            onSync += (onSync.isEmpty() ? ":delay_enter=" : ":delay_exit=") + faults.syncMillis() + "ms";
        }
        if (onSync.isEmpty()) {
            return List.of();
        }
        var syncs = "-einject=" + SYNCS + onSync;
        return faults.full()
                ? List.of("-etrace=" + SYNCS + "," + WRITES, syncs, "-einject=" + WRITES + ":error=ENOSPC")
                : List.of("-etrace=" + SYNCS, syncs);
    }

    private void run(NodeProcess process, List<String> options) {
        if (options.isEmpty() && !process.traced()) {
            return;
        }
        var args = new ArrayList<>(List.of("/bin/sh", "-c", readScript(), SCRIPT, String.valueOf(process.pid())));
        args.add(String.valueOf(lab.driver().requestTimeout().multipliedBy(2).toSeconds()));
        args.addAll(options);
        var output = lab.driver().shell(node).run(ShellCommand.of(args));
        if (!output.succeeded()) {
            throw LabException.unavailable(explain(output));
        }
    }

    private String explain(ShellOutput output) {
        return switch (output.exitCode()) {
            case NO_STRACE ->
                lab.hasLocalFiles(node)
                        ? "strace is not on the PATH that the lab was started with: install that package"
                        : "its machine has no strace, which `vagrant provision %s` installs".formatted(node.name());
            case OTHER_TRACER ->
                "process %s traces it already, so strace cannot: end that process"
                        .formatted(output.out().strip());
            default ->
                "strace fails (%s): try `labctl restart %s`, or use the engine turtled"
                        .formatted(Printable.line(output.err().strip(), " "), node.name());
        };
    }

    private static String readScript() {
        try (var script = Objects.requireNonNull(DiskTracer.class.getResourceAsStream(SCRIPT))) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the command that starts the node so that strace may attach later, and records whether it has to. */
    ShellCommand prepareLaunch(ShellCommand daemon) {
        boolean allows = needsPermission();
        if (allows != hasPermission()) {
            lab.folder().save(TRACEABLE + node.name(), allows ? "yes" : "no");
        }
        if (!allows) {
            return daemon;
        }
        var args = new ArrayList<>(List.of("/bin/sh", "-c", ALLOW_TRACING, "sh"));
        args.addAll(daemon.args());
        return ShellCommand.of(args).with(daemon.environment());
    }

    /** Whether the node runs without the permission, as when strace was installed after its start. */
    public boolean needsRestart() {
        return needsPermission() && !hasPermission() && lab.process(node).isPresent();
    }

    /** The other drivers run strace as root. */
    private boolean needsPermission() {
        return lab.spec().engine() == Engine.ETCD
                && lab.driver() instanceof LocalDriver
                && TracingHost.ofThisMachine().needsPermission();
    }

    private boolean hasPermission() {
        return lab.folder().saved(TRACEABLE + node.name()).equals(Optional.of("yes"));
    }
}

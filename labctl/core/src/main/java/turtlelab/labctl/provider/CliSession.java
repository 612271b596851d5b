package turtlelab.labctl.provider;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.StdStreams;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.vagrant.VagrantDriver;
import turtlelab.labctl.lab.FaultDaemonProcess;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Seat;
import turtlelab.labctl.lab.registry.LabRegistry;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.render.Terminal;

/**
 * The context of one run of labctl: its streams, environment and dependencies.
 *
 * @param folder the working directory
 * @param drivers the factory of drivers by name
 */
public record CliSession(
        StdStreams streams,
        Terminal terminal,
        Map<String, String> environment,
        Path folder,
        DriverSource drivers,
        LiveLab.HostContext context,
        LabRegistry registry) {

    /** Where services listen without a seat. */
    public static final String LOCALHOST = "127.0.0.1";

    /** The variable in which a node's machine describes itself. */
    static final String MACHINE_NOTE = "TURTLE_MACHINE_NOTE";

    private static final String ELECTION_TIMEOUT = "election-timeout";

    /** The same run on a seat. */
    public CliSession on(Seat seat) {
        var seated = new HashMap<>(environment);
        seated.put(Seat.VARIABLE, seat.toString());
        return with(seated);
    }

    /** The same run with other variables. */
    public CliSession with(Map<String, String> others) {
        return new CliSession(streams, terminal, others, folder, drivers, context, registry);
    }

    /** The same run with other streams. */
    public CliSession with(StdStreams others, Terminal newTerminal) {
        return new CliSession(others, newTerminal, environment, folder, drivers, context, registry);
    }

    /** The same run, called in another folder. */
    public CliSession in(Path other) {
        return new CliSession(streams, terminal, environment, other, drivers, context, registry);
    }

    public Optional<Seat> seat() {
        return Seat.parse(environment.getOrDefault(Seat.VARIABLE, ""));
    }

    /** Whether the lab's machines run without hardware virtualization. */
    public boolean emulates(LabSpec lab) {
        return lab.driver().equals(VagrantDriver.NAME) && "none".equals(environment.get("LAB_ACCELERATION"));
    }

    /** Gives an emulated lab a longer default election timeout, since its nodes stall for seconds on new code. */
    public LabSpec adaptToEmulation(LabSpec lab) {
        if (!emulates(lab) || lab.settings().written().containsKey(ELECTION_TIMEOUT)) {
            return lab;
        }
        return lab.withSettings(lab.settings().with(ELECTION_TIMEOUT, "5000"));
    }

    /** Whether labctl runs inside the machine of a node, whose lab is on the host. */
    public boolean isInsideMachine() {
        return environment.containsKey(MACHINE_NOTE);
    }

    /** Where this run's services listen. */
    public String host() {
        return seat().map(Seat::host).orElse(LOCALHOST);
    }

    /**
     * The default lab file: that of an existing lab in {@code LAB_DIR}; otherwise in the nearest
     * folder, here or above, that has one or an existing lab; otherwise the project's; otherwise in
     * the working directory. The file need not exist.
     */
    public Path labFile() {
        var named = folder.resolve(environment.getOrDefault("LAB_DIR", "")).resolve(LabFile.NAME);
        if (LabFolder.beside(named, seat()).isRecorded()) {
            return named;
        }
        for (var above = folder; above != null; above = above.getParent()) {
            var file = above.resolve(LabFile.NAME);
            if (LabFile.exists(file) || LabFolder.beside(file, seat()).isRecorded()) {
                return file;
            }
        }
        // Participants share the checkout, and may not write to it.
        var home =
                seat().isPresent() ? folder : context.programLocator().project().orElse(folder);
        return home.resolve(LabFile.NAME);
    }

    /** Rejects a measuring command while this folder's lab is slowed down. */
    public void requireFullSpeed() {
        new FaultDaemonProcess(LabFolder.beside(labFile(), seat())).requireFullSpeed("nothing is measured");
    }

    /**
     * A display of each node's progress.
     *
     * @param interruptHint the hint to print on Ctrl-C
     */
    public ProgressReporter progress(String interruptHint) {
        return new InterruptibleProgress(terminal.progress(streams), interruptHint);
    }

    /** A factory of drivers. */
    public interface DriverSource {

        /**
         * Opens the named driver, with its state in this folder.
         *
         * @throws turtlelab.drivers.exec.LabException if there is no such driver
         */
        Driver open(String name, Path state);
    }

    /** Implemented by the root command, from which subcommands get their session. */
    public interface Source {
        CliSession session();
    }
}

package turtlelab.labctl.cli.support;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import turtlelab.classroom.command.CommandInterpreter;
import turtlelab.classroom.command.LabWorkspace;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.cloud.CloudDriver;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.drivers.vagrant.VagrantDriver;
import turtlelab.labctl.debug.ServerLog;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.EngineChoice;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.provider.LabFinder;
import turtlelab.labctl.provider.LabLocation;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.provider.NodeNames;
import turtlelab.labctl.render.ProgressReporter;

/** The options that select a command's lab. */
public final class LabOptions {

    private static final String OTHER_MACHINES = "This folder also has Vagrant machines, which are left alone."
            + " labctl takes them over after `labctl down`; `vagrant destroy` removes them.";

    private static final String DEFAULT_LAB =
            "No lab.yaml here: creating the default lab. `labctl init` writes one to edit.";

    @Option(
            names = "--lab",
            paramLabel = "FILE",
            description =
                    "The lab's file or folder (default: the lab in the current folder or" + " its nearest parent).")
    private @Nullable Path file;

    @Option(names = "--driver", paramLabel = "NAME", description = "Where nodes run: " + Drivers.NAMES + ".")
    private @Nullable String driver;

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            converter = EngineNames.class,
            completionCandidates = EngineNames.class,
            description = "What nodes run: turtled, etcd, or etcd@VERSION.")
    private @Nullable EngineChoice engine;

    private boolean hasWarned;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec spec;

    /** The selected lab, for the teaching code. */
    public LabWorkspace workspace() {
        return new LabWorkspace(finder(), (CommandInterpreter) root());
    }

    /** This run of labctl. */
    public CliSession session() {
        return ((CliSession.Source) root()).session();
    }

    /** The engine that the command line names. */
    public Optional<Engine> requestedEngine() {
        return Optional.ofNullable(engine).map(EngineChoice::engine);
    }

    /** The same with its version; turtled if it names none. */
    public EngineChoice engineChoice() {
        return Objects.requireNonNullElse(engine, EngineChoice.TURTLED);
    }

    /** The driver that the command line names. */
    public Optional<String> requestedDriver() {
        return Optional.ofNullable(driver);
    }

    /** The lab of the file and the options, even if another one exists. */
    public LabSpec described() {
        return finder().describe(Optional.empty());
    }

    private Object root() {
        if (spec == null) {
            throw new IllegalStateException("used outside of a command line");
        }
        return spec.root().userObject();
    }

    /**
     * The existing lab, for commands that need one.
     *
     * @throws LabException if there is none
     */
    public LiveLab existing() {
        return warnOfOtherMachines(finder().existing());
    }

    /** Takes over a changed {@code heap} of the lab's file, for the nodes' next start. */
    public void updateHeap(LiveLab lab, ProgressReporter progress) {
        if (!location().hasFile() || !lab.folder().isRecorded()) {
            return;
        }
        try {
            var heap = location().spec().heap();
            if (!heap.equals(lab.spec().heap())) {
                LabProvider.of(lab).reconfigure(lab.spec().withHeap(heap));
                progress.note("heap is %s from each node's next start".formatted(heap));
            }
        } catch (LabException e) {
            progress.note("heap stays %s: %s".formatted(lab.spec().heap(), e.getMessage()));
        }
    }

    /** Updates this lab's entry in the machine's lab registry. */
    public void updateRegistry() {
        try {
            session().registry().update(folder());
        } catch (LabException _) {
            return; // a damaged record, which the command has already reported
        }
    }

    /** The existing lab, if any. */
    public Optional<LiveLab> find() {
        return finder().find().map(this::warnOfOtherMachines);
    }

    /** The existing lab, or else the one that the file and the options describe. */
    public LiveLab planned(Optional<Integer> count) {
        return warnOfOtherMachines(finder().planned(count));
    }

    private LiveLab warnOfOtherMachines(LiveLab lab) {
        if (!hasWarned && lab.folder().isRecorded() && finder().hasOtherMachines(lab.spec())) {
            hasWarned = true;
            session().streams().err().println(OTHER_MACHINES);
        }
        return lab;
    }

    public LabFinder finder() {
        return new LabFinder(session(), location(), requestedDriver(), requestedEngine());
    }

    /**
     * Like {@link #planned}, for a command that creates the lab.
     *
     * @throws LabException if a new lab has an invalid node count; an existing lab may have any
     *     count
     */
    public LiveLab toCreate(Optional<Integer> count) {
        var lab = warnOfOtherMachines(finder().toCreate(count));
        if (folder().recorded().isEmpty()) {
            if (finder().hasOtherMachines(lab.spec())) {
                throw LabException.refused("this folder has Vagrant machines: `labctl start` starts them,"
                        + " `labctl down` destroys them; for a lab beside them add --seat 1");
            }
            int nodes = lab.spec().nodes().size();
            NodeCountOption.check("%d nodes in %s".formatted(nodes, location().file()), nodes);
            if (!location().hasLab()) {
                lab.spec().nodeNames().forEach(NodeNames::requireUsable);
            }
            if (!location().hasFile()) {
                session().streams().err().println(DEFAULT_LAB);
            }
        }
        return lab;
    }

    /**
     * The lab of the file and the options, whether or not one exists here, as the template of a
     * temporary lab.
     *
     * @throws LabException if --driver names machines
     */
    public LabSpec template() {
        var machines = Set.of(VagrantDriver.NAME, CloudDriver.NAME);
        if (driver != null && machines.contains(driver)) {
            throw OptionValues.invalid("--driver %s: a temporary lab runs on local, netns or docker".formatted(driver));
        }
        var lab = location().spec();
        var own = machines.contains(lab.driver()) ? LocalDriver.NAME : lab.driver();
        return lab.withDriver(Objects.requireNonNullElse(driver, own))
                .withEngine(requestedEngine().orElse(lab.engine()));
    }

    /** The lab's state folder, whether or not the lab exists. */
    public LabFolder folder() {
        return location().folder();
    }

    /** Opens the log of a server that runs in the lab's folder. */
    public ServerLog openLog(String server) {
        return ServerLog.open(
                folder().serverLogs().resolve(server + ".log"),
                session().streams().err(),
                session().environment());
    }

    /** The lab's file, which need not exist. */
    public Path labFile() {
        return location().file();
    }

    private LabLocation location() {
        return LabLocation.of(file, session());
    }
}

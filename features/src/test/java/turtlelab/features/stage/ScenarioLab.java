package turtlelab.features.stage;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import turtlelab.ctl.client.V2MemberInfo;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.LabException;
import turtlelab.join.base.Clock;
import turtlelab.join.base.InParallel;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.PauseFault;
import turtlelab.labctl.fault.kind.FaultSpec;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.Signal;
import turtlelab.labctl.lab.action.DownAction;
import turtlelab.labctl.lab.action.StartAction;
import turtlelab.labctl.lab.action.StopAction;
import turtlelab.labctl.lab.action.UpAction;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A lab of real daemons that scenarios may break, on addresses separate from the user's lab.
 */
public final class ScenarioLab {

    private static final Duration HEALTHY_WITHIN = ScenarioTimeouts.ofSeconds(60);
    private static final Duration DOWN_WITHIN = ScenarioTimeouts.ofSeconds(5);

    private final SlotConfig config;
    private final LiveLab live;
    private final Shape raisedAs;

    private Shape shape;

    /**
     * How the lab was made.
     *
     * @param grown whether all turtles but the first were added while it ran
     */
    public record Shape(int turtles, boolean grown) {
        /** A lab whose membership a scenario may have changed. */
        static final Shape CHANGED = new Shape(0, true);

        static Shape bootstrapped(int turtles) {
            return new Shape(turtles, false);
        }
    }

    private ScenarioLab(SlotConfig config, LiveLab live, Shape shape) {
        this.config = config;
        this.live = live;
        this.raisedAs = shape;
        this.shape = shape;
    }

    /**
 * A lab configured by the project's {@code lab.yaml} and system properties, not yet created.
 */
    static ScenarioLab planned(SlotConfig config, Shape shape) {
        var home = ProgramLocator.home().orElse(Path.of(".."));
        var folder = new LabFolder(config.folder(home));
        var lab = config.lab(home, shape.turtles());
        var driver = Drivers.open(lab.driver(), folder.path());
        var hostContext =
                new LiveLab.HostContext(ProgramLocator.ofThisMachine(System.getenv()), Clock.SYSTEM);
        return new ScenarioLab(config, new LiveLab(lab, folder, driver, hostContext), shape);
    }

    public LiveLab live() {
        return live;
    }

    /**
 * Whether the healed lab has this shape. A replaced initial member still counts.
 */
    boolean hasShape(Shape wanted) {
        return shape.equals(wanted)
                || (shape.equals(Shape.CHANGED)
                        && wanted.equals(raisedAs)
                        && turtles().size() == wanted.turtles()
                        && itsTurtlesAreTheMembers());
    }

    private boolean itsTurtlesAreTheMembers() {
        var names = members().stream().map(V2MemberInfo::name).sorted().toList();
        return names.equals(turtles().stream().map(NodeSpec::name).toList());
    }

    /**
 * Records that the lab's shape has changed since its creation.
 */
    void setShape(Shape other) {
        shape = other;
    }

    /** The turtles, in the order of their names. */
    public List<NodeSpec> turtles() {
        return live.lab().nodes();
    }

    /** A turtle by name, whether it is in the lab already or not. */
    public NodeSpec turtle(String name) {
        return turtles().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseGet(() -> config.turtle(live.lab(), name));
    }

    /**
 * Injects a fault given in `labctl fault add` syntax; {@link #heal} undoes it.
 */
    public void inject(String fault) throws InterruptedException {
        new FaultInjector(live, ProgressReporter.silent()).add(FaultSpec.parse(fault), true);
    }

    /** Undoes every fault and waits until all turtles are healthy; those killed start together. */
    public void heal() throws InterruptedException {
        healFaults();
        for (var turtle : turtles()) {
            new PauseFault(live, turtle).heal();
        }
        new StartAction(live, ProgressReporter.silent(), HEALTHY_WITHIN).run(turtles());
    }

    private void healFaults() throws InterruptedException {
        new FaultInjector(live, ProgressReporter.silent()).heal(_ -> true);
    }

    /**
 * The member list from the first node that responds.
 */
    public List<V2MemberInfo> members() {
        return turtles().stream()
                .flatMap(node -> live.client(node).members().toOptional().stream())
                .findFirst()
                .orElseThrow(
                        () ->
                                new LabException(
                                        LabException.Kind.UNAVAILABLE, "no turtle lists members"));
    }

    /**
 * Checks that every node has a machine.
 * @throws MachineLostException naming a missing one
 */
    void checkMachines() throws InterruptedException {
        if (hasMachines()) {
            InParallel.forEach(
                    turtles(), node -> live.driver().shell(node).run(ShellCommand.of("true")));
        }
    }

    void up() throws InterruptedException {
        down();
        if (hasMachines()) {
            var bootstrapped = BootstrapConfig.newCluster(live.lab(), live.driver());
            InParallel.forEach(turtles(), node -> live.provision(node, bootstrapped));
        }
        new UpAction(live, ProgressReporter.silent(), HEALTHY_WITHIN).run(RelayMode.PEERS);
    }

    void down() throws InterruptedException {
        if (hasMachines()) {
            healFaults(); // the machines stay, and their firewalls
            live.faultDaemon().stop();
            new StopAction(live, ProgressReporter.silent(), DOWN_WITHIN).runOrKill(turtles());
            InParallel.forEach(turtles(), live::wipe);
            live.folder().clear();
        } else {
            killAll();
            new DownAction(live, ProgressReporter.silent(), DOWN_WITHIN).run();
        }
    }

    /**
 * The machine of a node that is new to this lab may still hold data of the user's lab.
 */
    void emptyMachineOf(NodeSpec newcomer) throws InterruptedException {
        if (hasMachines() && !turtles().contains(newcomer)) {
            new StopAction(live, ProgressReporter.silent(), DOWN_WITHIN).runOrKill(List.of(newcomer));
            live.wipe(newcomer);
        }
    }

    /**
 * Kills the daemons: no data is kept, and a graceful stop takes seconds.
 */
    private void killAll() throws InterruptedException {
        InParallel.forEach(turtles(), node -> live.signal(node, Signal.KILL));
    }

    /** Machines take minutes to make, so those that are there are emptied but not removed. */
    private boolean hasMachines() {
        return live.driver().hasExternalNodes();
    }
}

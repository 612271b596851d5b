package turtlelab.features.stage;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import turtlelab.ctl.client.Member;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.api.MachineLost;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Clock;
import turtlelab.join.base.InParallel;
import turtlelab.labctl.fault.Faults;
import turtlelab.labctl.fault.Pause;
import turtlelab.labctl.fault.kind.Wish;
import turtlelab.labctl.lab.Bootstrap;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Programs;
import turtlelab.labctl.lab.Relayed;
import turtlelab.labctl.lab.Signal;
import turtlelab.labctl.lab.action.Down;
import turtlelab.labctl.lab.action.Start;
import turtlelab.labctl.lab.action.Stop;
import turtlelab.labctl.lab.action.Up;
import turtlelab.labctl.render.Progress;

/**
 * A lab of real daemons that scenarios may break, on addresses separate from the user's lab.
 */
public final class StagedLab {

    private static final Duration HEALTHY_WITHIN = Patience.ofSeconds(60);
    private static final Duration DOWN_WITHIN = Patience.ofSeconds(5);

    private final Script script;
    private final LiveLab live;
    private final Cast raisedAs;

    private Cast cast;

    /**
     * How the lab was made.
     *
     * @param grown whether all turtles but the first were added while it ran
     */
    public record Cast(int turtles, boolean grown) {
        /** A lab whose membership a scenario may have changed. */
        static final Cast CHANGED = new Cast(0, true);

        static Cast founding(int turtles) {
            return new Cast(turtles, false);
        }
    }

    private StagedLab(Script script, LiveLab live, Cast cast) {
        this.script = script;
        this.live = live;
        this.raisedAs = cast;
        this.cast = cast;
    }

    /**
 * A lab configured by the project's {@code lab.yaml} and system properties, not yet created.
 */
    static StagedLab planned(Script script, Cast cast) {
        var home = Programs.home().orElse(Path.of(".."));
        var folder = new LabFolder(script.folder(home));
        var lab = script.lab(home, cast.turtles());
        var driver = Drivers.open(lab.driver(), folder.path());
        var surroundings =
                new LiveLab.Surroundings(Programs.ofThisMachine(System.getenv()), Clock.SYSTEM);
        return new StagedLab(script, new LiveLab(lab, folder, driver, surroundings), cast);
    }

    public LiveLab live() {
        return live;
    }

    /**
 * Whether the healed lab has this shape. A replaced initial member still counts.
 */
    boolean canPlay(Cast wanted) {
        return cast.equals(wanted)
                || (cast.equals(Cast.CHANGED)
                        && wanted.equals(raisedAs)
                        && turtles().size() == wanted.turtles()
                        && itsTurtlesAreTheMembers());
    }

    private boolean itsTurtlesAreTheMembers() {
        var names = members().stream().map(Member::name).sorted().toList();
        return names.equals(turtles().stream().map(NodeSpec::name).toList());
    }

    /**
 * Records that the lab's shape has changed since its creation.
 */
    void recast(Cast other) {
        cast = other;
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
                .orElseGet(() -> script.turtle(live.lab(), name));
    }

    /**
 * Injects a fault given in `labctl fault add` syntax; {@link #heal} undoes it.
 */
    public void strike(String fault) throws InterruptedException {
        new Faults(live, Progress.silent()).add(Wish.parse(fault), true);
    }

    /** Undoes every fault and waits until all turtles are healthy; those killed start together. */
    public void heal() throws InterruptedException {
        healFaults();
        for (var turtle : turtles()) {
            new Pause(live, turtle).heal();
        }
        new Start(live, Progress.silent(), HEALTHY_WITHIN).run(turtles());
    }

    private void healFaults() throws InterruptedException {
        new Faults(live, Progress.silent()).heal(_ -> true);
    }

    /**
 * The member list from the first node that responds.
 */
    public List<Member> members() {
        return turtles().stream()
                .flatMap(node -> live.client(node).members().found().stream())
                .findFirst()
                .orElseThrow(
                        () ->
                                new LabFailure(
                                        LabFailure.Kind.UNAVAILABLE, "no turtle lists members"));
    }

    /**
 * Checks that every node has a machine.
 * @throws MachineLost naming a missing one
 */
    void checkMachines() throws InterruptedException {
        if (hasMachines()) {
            InParallel.forEach(
                    turtles(), node -> live.driver().shell(node).run(Command.of("true")));
        }
    }

    void up() throws InterruptedException {
        down();
        if (hasMachines()) {
            var founding = Bootstrap.founding(live.lab(), live.driver());
            InParallel.forEach(turtles(), node -> live.provision(node, founding));
        }
        new Up(live, Progress.silent(), HEALTHY_WITHIN).run(Relayed.PEERS);
    }

    void down() throws InterruptedException {
        if (hasMachines()) {
            healFaults(); // the machines stay, and their firewalls
            live.lodge().dismiss();
            new Stop(live, Progress.silent(), DOWN_WITHIN).runOrKill(turtles());
            InParallel.forEach(turtles(), live::wipe);
            live.folder().forget();
        } else {
            endAtOnce();
            new Down(live, Progress.silent(), DOWN_WITHIN).run();
        }
    }

    /**
 * The machine of a node that is new to this lab may still hold data of the user's lab.
 */
    void emptyMachineOf(NodeSpec newcomer) throws InterruptedException {
        if (hasMachines() && !turtles().contains(newcomer)) {
            new Stop(live, Progress.silent(), DOWN_WITHIN).runOrKill(List.of(newcomer));
            live.wipe(newcomer);
        }
    }

    /**
 * Kills the daemons: no data is kept, and a graceful stop takes seconds.
 */
    private void endAtOnce() throws InterruptedException {
        InParallel.forEach(turtles(), node -> live.signal(node, Signal.KILL));
    }

    /** Machines take minutes to make, so those that are there are emptied but not removed. */
    private boolean hasMachines() {
        return live.driver().findsNodes();
    }
}
